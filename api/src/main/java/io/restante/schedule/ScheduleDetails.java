package io.restante.schedule;

import io.restante.due.SendRefusal;
import java.time.Instant;
import java.util.List;

/**
 * A schedule, without the content of its item.
 *
 * @param schedule its name
 * @param revision a number that rises when a request changes the schedule
 * @param state its state
 * @param plan its times
 * @param policy its rules
 * @param target the resource that it sends to, such as {@code queues/reports}
 * @param runsAs the principal as which it sends
 * @param pause its pause, or null
 * @param refusal why its last attempt was refused, or null
 * @param next its next five occurrences
 */
public record ScheduleDetails(
    String schedule,
    long revision,
    ScheduleState state,
    SchedulePlan plan,
    SchedulePolicy policy,
    String target,
    String runsAs,
    Pause pause,
    SendRefusal refusal,
    List<Occurrence> next) {
  /**
   * A pause.
   *
   * @param since when it began
   * @param by the principal that began it
   * @param note its reason, or null
   */
  public record Pause(Instant since, String by, String note) {}
}
