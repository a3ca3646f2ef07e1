package io.restante.saga.service;

import io.restante.due.SendRefusal;
import io.restante.overview.Attention;
import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import io.restante.resource.ResourceKind;
import io.restante.saga.SagaState;
import jakarta.enterprise.context.ApplicationScoped;

/** The sagas that cannot send, and those that wait for a decision. Both have an index. */
@ApplicationScoped
class SagaOverview implements OverviewPart {

  @Override
  public void addTo(Survey survey) {
    SagaList timedOut = new SagaList(SagaState.TIMED_OUT, null);
    // A refused deadline is due again soon. Most other deadlines are later, and are not read.
    survey
        .rows(timedOut, "saga r FORCE INDEX (saga_due)")
        .where(
            "r.due_at <= clock.now + INTERVAL %d SECOND"
                .formatted(2 * SendRefusal.LONGEST_WAIT.toSeconds()))
        .check(Condition.since(AttentionReason.FAILING, "r.refused_at").withCode("r.refusal"));
    long count = survey.rows(timedOut).where(timedOut.filter()).count();
    if (count > 0) {
      survey.add(
          new Attention(AttentionReason.TIMED_OUT, ResourceKind.SAGA.path("*"), count, null, null));
    }
  }
}
