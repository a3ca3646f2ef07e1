package io.restante.due.service;

import io.restante.command.UnitOfWork;
import io.restante.due.SendRefusal;
import io.restante.metrics.Meters;
import io.restante.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jboss.logging.Logger;

/** The metrics and the log of due work. They show only what was committed. */
@ApplicationScoped
public class DueReports {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.due.DueReports");

  @Inject private Meters meters;

  /** Counts occurrences of schedules, or deadlines of sagas. */
  public void decided(UnitOfWork work, ResourceKind kind, Enum<?> outcome, long count) {
    work.afterCommit(
        () ->
            meters
                .registry()
                .counter("restante_due_decided", "kind", kind.label(), "outcome", outcome.name())
                .increment((double) count));
  }

  /**
   * Counts a refused attempt. Logs it if it is the first one.
   *
   * @param name the domain and the name of the schedule or saga
   */
  public void refused(UnitOfWork work, ResourceKind kind, String name, SendRefusal refusal) {
    work.afterCommit(
        () -> {
          meters
              .registry()
              .counter("restante_due_refused", "kind", kind.label(), "code", refusal.code().name())
              .increment();
          if (refusal.since().equals(work.now())) {
            LOG.warnf(
                "The %s %s cannot send: %s. Restante tries again.",
                kind.label(), name, refusal.code());
          }
        });
  }
}
