package io.restante.schedule;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import jakarta.ejb.Local;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The schedules of Restante, for applications on the same server. Bound at {@code
 * java:global/restante/restante-ejb/SchedulesBean!io.restante.schedule.Schedules}.
 *
 * <ul>
 *   <li><b>Transactions.</b> Each call joins the JTA transaction of the caller. Without a
 *       transaction, a write has one of its own.
 *   <li><b>Locks.</b> A write locks the schedule, which sends nothing until the transaction ends.
 *       Use mailboxes, records and sagas before schedules, and schedules before topics and queues.
 *   <li><b>Grants.</b> The caller needs {@code schedule:manage}. For {@code put} and {@code run},
 *       it also needs the grant to send to the target.
 * </ul>
 *
 * <p>A refused call throws a {@link RestanteException}, which marks the transaction for rollback.
 * Every method can throw the codes that {@link io.restante.queue.Queues} lists.
 */
@Local
public interface Schedules {
  /**
   * Creates or changes a schedule. From then on it sends as the caller, which needs the grant to
   * send to the target.
   *
   * @throws RestanteException {@code REVISION_CONFLICT} if the condition is false
   */
  ScheduleDetails put(Caller caller, ScheduleAddress schedule, ScheduleChange change);

  /**
   * Pauses a schedule. Safe to repeat.
   *
   * @param note the reason, at most 256 characters, or null. It is stored unencrypted
   */
  ScheduleDetails pause(Caller caller, ScheduleAddress schedule, String note);

  /** Ends a pause, and skips the occurrences that are due. Safe to repeat. */
  ScheduleDetails resume(Caller caller, ScheduleAddress schedule);

  /**
   * Sends one occurrence now, in addition to the plan. Also locks the target.
   *
   * @throws RestanteException the refusal of the target
   */
  Occurrence run(Caller caller, ScheduleAddress schedule);

  /** Deletes a schedule and its history. */
  void delete(Caller caller, ScheduleAddress schedule);

  /** Returns a schedule, or nothing if it does not exist. Locks nothing. */
  Optional<ScheduleDetails> find(Caller caller, ScheduleAddress schedule);

  /**
   * Returns the occurrences of the plan after an instant, in any state of the schedule.
   *
   * @param after null for now
   * @param count 1 to 100
   */
  List<Occurrence> next(Caller caller, ScheduleAddress schedule, Instant after, int count);
}
