package io.restante.scheduling.due;

import io.micrometer.core.instrument.Counter;
import io.restante.due.SendRefusal;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Counts the handled occurrences of schedules and deadlines of sagas, and counts and logs their
 * refused sends. Metrics and log show only what was committed.
 */
@ApplicationScoped
public class DueReports {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.due.DueReports");

  private static final MetricDefinition DECIDED =
      new MetricDefinition(
          "restante_due_decided_total", "Occurrences and deadlines that this node has handled");
  private static final MetricDefinition REFUSED =
      new MetricDefinition(
          "restante_due_refused_total", "Attempts of schedules and deadlines that were refused");

  @Inject private MeterFactory meters;

  /** Registers the counters of a kind, with 0. */
  public void register(ResourceKind kind, Enum<?>... outcomes) {
    Stream.of(outcomes).forEach(outcome -> decisions(kind, outcome));
    Stream.of(ErrorCode.values()).forEach(code -> refusals(kind, code));
  }

  /** Counts occurrences of schedules, or deadlines of sagas. */
  public void decided(UnitOfWork work, ResourceKind kind, Enum<?> outcome, long count) {
    work.afterCommit(() -> decisions(kind, outcome).increment((double) count));
  }

  /**
   * Counts a refused attempt. Logs it if it is the first one.
   *
   * @param name the domain and the name of the schedule or saga
   */
  public void refused(UnitOfWork work, ResourceKind kind, String name, SendRefusal refusal) {
    work.afterCommit(
        () -> {
          refusals(kind, refusal.code()).increment();
          if (refusal.since().equals(work.now())) {
            LOG.warnf(
                "The %s %s cannot send: %s. Restante tries again.",
                kind.label(), name, refusal.code());
          }
        });
  }

  private Counter decisions(ResourceKind kind, Enum<?> outcome) {
    return meters.counter(DECIDED, "kind", kind.label(), "outcome", outcome.name());
  }

  private Counter refusals(ResourceKind kind, ErrorCode code) {
    return meters.counter(REFUSED, "kind", kind.label(), "code", code.name());
  }
}
