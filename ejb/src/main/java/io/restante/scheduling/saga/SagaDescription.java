package io.restante.scheduling.saga;

import io.restante.due.SendRefusal;
import io.restante.engine.resource.ResourceKind;
import io.restante.monitoring.gauge.GaugedKind;
import io.restante.monitoring.overview.Attention;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.saga.SagaState;
import io.restante.scheduling.due.DueReports;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/**
 * Defines the gauges of sagas, and reports to the overview the sagas that cannot send or have timed
 * out. {@link SagaList} has their table and their states.
 */
@ApplicationScoped
class SagaDescription implements OverviewPart {

  /** Also registers the counters of sagas. */
  @Produces
  GaugedKind gauges(DueReports reports) {
    reports.register(ResourceKind.SAGA, SagaState.TIMED_OUT, SagaState.CANCELLED);
    return GaugedKind.ByState.of(
        "sagas",
        "saga r FORCE INDEX (saga_by_state)",
        SagaState.values(),
        state -> new SagaList(state, null).filter());
  }

  /** Adds the sagas that cannot send, and those that wait for a decision. Each has an index. */
  @Override
  public void addTo(OverviewBuilder overview) {
    SagaList timedOut = new SagaList(SagaState.TIMED_OUT, null);
    // A refused deadline is due again soon. Most other deadlines are later, and are not read.
    overview
        .rows(timedOut, "saga r FORCE INDEX (saga_due)")
        .where(
            "r.due_at <= clock.now + INTERVAL %d SECOND"
                .formatted(2 * SendRefusal.LONGEST_WAIT.toSeconds()))
        .check(AttentionCondition.failing("saga", "r.refused_at", "r.refusal", "r.target"));
    long count = overview.rows(timedOut).where(timedOut.filter()).count();
    if (count > 0) {
      overview.add(
          new Attention(AttentionReason.TIMED_OUT, ResourceKind.SAGA.path("*"), count, null, null));
    }
  }
}
