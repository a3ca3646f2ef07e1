package io.restante.schedule;

import io.restante.due.SendItem;

/**
 * A request that creates or changes a schedule. A field that is null keeps its value. A new
 * schedule needs a plan and an item.
 *
 * @param plan the times. A changed plan counts from now
 * @param send the item that each occurrence sends
 * @param policy the rules for late and overlapping occurrences
 * @param ifRevision the revision that the schedule must have, 0 if it must not exist, or null
 */
public record ScheduleChange(
    SchedulePlan plan, SendItem send, SchedulePolicy policy, Long ifRevision) {
  /** Returns a request that keeps the policy, and has no condition. */
  public static ScheduleChange of(SchedulePlan plan, SendItem send) {
    return new ScheduleChange(plan, send, null, null);
  }
}
