package io.restante.scheduling.schedule;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Times;
import java.time.Instant;
import java.util.Objects;

/**
 * The request to send past occurrences that were not sent.
 *
 * @param from the first instant
 * @param to the first instant that is left out. It must not be in the future
 * @param dryRun only counts the occurrences
 */
public record Backfill(Instant from, Instant to, Boolean dryRun) {
  public Backfill {
    from = Times.require("from", from);
    to = Times.require("to", to);
    if (from == null || to == null) {
      throw new ValidationFailedException(from == null ? "from" : "to", "is required");
    }
    if (from.isBefore(Instant.EPOCH)) {
      throw new ValidationFailedException("from", "must not be before 1970");
    }
    if (!to.isAfter(from)) {
      throw new ValidationFailedException("to", "must be after from");
    }
    dryRun = Objects.requireNonNullElse(dryRun, false);
  }

  /**
   * The result of a backfill.
   *
   * @param skipped the occurrences that were sent before
   * @param nextFrom where the backfill continues, or null if it is complete
   */
  public record Result(int sent, int skipped, Instant nextFrom) {
    Result then(Result next) {
      return new Result(sent + next.sent, skipped + next.skipped, next.nextFrom);
    }
  }
}
