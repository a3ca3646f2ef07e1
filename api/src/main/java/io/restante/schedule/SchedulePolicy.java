package io.restante.schedule;

import io.restante.error.Ranges;
import java.util.Objects;

/**
 * The rules for the planned occurrences of a schedule. In a request, a field that is null keeps its
 * value.
 *
 * @param catchUp how many late occurrences are still sent, 0 to 1,000
 * @param graceSeconds an older occurrence is late, 0 to 86,400. At least 10 if {@code catchUp} is 0
 * @param ttlSeconds the time after which an occurrence is not sent, and its message expires. 0 for
 *     none
 * @param spreadSeconds the limit of a fixed delay of all occurrences, 0 to 3,600
 * @param overlap the rule for a queue whose last message is not finished
 */
public record SchedulePolicy(
    Integer catchUp,
    Integer graceSeconds,
    Integer ttlSeconds,
    Integer spreadSeconds,
    Overlap overlap) {
  /** The policy of a schedule that is created without one. */
  public static final SchedulePolicy DEFAULT = new SchedulePolicy(1, 60, 0, 0, Overlap.ALLOW);

  /** The rules while the last message of a schedule is scheduled, ready or leased. */
  public enum Overlap {
    /** Sends the new message, too. */
    ALLOW,
    /** Skips the new occurrence. */
    SKIP,
    /** Cancels the last message, and sends the new one. Needs the grant {@code queue:cancel}. */
    REPLACE
  }

  /**
   * @throws io.restante.error.ValidationFailedException if a field is out of bounds, or contradicts
   *     another one
   */
  public SchedulePolicy {
    require("catchUp", catchUp, 0, 1_000);
    require("graceSeconds", graceSeconds, Objects.equals(catchUp, 0) ? 10 : 0, 86_400);
    require("ttlSeconds", ttlSeconds, 0, 3_650 * 86_400);
    require("spreadSeconds", spreadSeconds, 0, 3_600);
    if (ttlSeconds != null
        && spreadSeconds != null
        && ttlSeconds > 0
        && ttlSeconds <= spreadSeconds) {
      Ranges.exceeded("ttlSeconds", "must be 0, or above spreadSeconds");
    }
  }

  /** Returns this policy with the values of another one in its null fields. */
  public SchedulePolicy orElse(SchedulePolicy present) {
    return new SchedulePolicy(
        catchUp == null ? present.catchUp : catchUp,
        graceSeconds == null ? present.graceSeconds : graceSeconds,
        ttlSeconds == null ? present.ttlSeconds : ttlSeconds,
        spreadSeconds == null ? present.spreadSeconds : spreadSeconds,
        overlap == null ? present.overlap : overlap);
  }

  private static void require(String field, Integer value, int lowest, int highest) {
    if (value != null && (value < lowest || value > highest)) {
      Ranges.exceeded(field, "must be " + lowest + " to " + highest);
    }
  }
}
