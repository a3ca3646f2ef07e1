package io.restante.web.queue.administration;

import io.restante.error.ValidationFailedException;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.redrive.RedriveFilter;
import io.restante.queue.redrive.RedriveJobs;
import io.restante.queue.redrive.RedriveOptions;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The dead letters to redrive.
 *
 * @param filter selects dead letters. If it is absent, all are redriven
 * @param max the largest number to redrive
 * @param ratePerSecond the largest number to redrive in a second
 * @param dryRun true to count them only
 * @param to the queue to which they move. If it is absent, they return to their own queue
 * @param includePending true to take also the messages that wait for room among the dead letters
 * @param toSource true to return the copies in this queue to the queues that they came from
 * @param through the place of a dry run. Later dead letters stay
 */
public record RedriveRequest(
    Filter filter,
    Long max,
    Integer ratePerSecond,
    Boolean dryRun,
    String to,
    Boolean includePending,
    Boolean toSource,
    Long through) {
  /** The conditions for dead letters. An absent field matches all. */
  @Schema(name = "RedriveFilter")
  public record Filter(
      String reason, String orderingKey, Instant firstSeenFrom, Instant firstSeenBefore) {}

  boolean isDryRun() {
    return Boolean.TRUE.equals(dryRun);
  }

  RedriveJobs.SeenPreview toSeen(Precondition precondition) {
    if (through != null && through < 0) {
      throw new ValidationFailedException("through", "must not be negative");
    }
    return new RedriveJobs.SeenPreview(through, precondition);
  }

  RedriveOptions toOptions() {
    if (max == null) {
      throw new ValidationFailedException("max", "is required");
    }
    RedriveFilter wanted =
        filter == null
            ? RedriveFilter.ALL
            : new RedriveFilter(
                filter.reason(),
                filter.orderingKey(),
                filter.firstSeenFrom(),
                filter.firstSeenBefore());
    return new RedriveOptions(
        wanted,
        max,
        ratePerSecond,
        to,
        Boolean.TRUE.equals(includePending),
        Boolean.TRUE.equals(toSource));
  }
}
