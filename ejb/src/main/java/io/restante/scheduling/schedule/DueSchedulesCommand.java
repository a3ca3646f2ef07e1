package io.restante.scheduling.schedule;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.RestanteException;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.LockedQueue;
import io.restante.queue.service.LockedQueues;
import io.restante.queue.store.QueueEntry;
import io.restante.schedule.SchedulePolicy;
import io.restante.scheduling.schedule.HistoryEntry.Outcome;
import io.restante.scheduling.schedule.HistoryEntry.Source;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A command that sends the due occurrences of schedules with one target. It leaves out a schedule
 * that another transaction holds or has changed. So if two nodes plan the same occurrence, only one
 * sends it. The refusal of one schedule does not affect the others.
 */
record DueSchedulesCommand(List<PlannedSchedule> schedules) implements Command<Boolean> {
  /**
   * A schedule as it was read without a lock.
   *
   * @param sends the commands for the instants that were to be sent then
   * @param queue the target if the schedule has a rule for overlaps, or null
   * @param refusal why the commands could not be made, or null
   */
  record PlannedSchedule(
      long id,
      long revision,
      Instant nextAt,
      Map<Instant, Command<Boolean>> sends,
      QueueEntry queue,
      RestanteException refusal) {}

  @Override
  public Collection<ResourceId> resources() {
    return sends().flatMap(send -> send.resources().stream()).distinct().toList();
  }

  @Override
  public RequestSize size() {
    return sends().map(Command::size).reduce(RequestSize.NONE, RequestSize::plus);
  }

  @Override
  public void declare(UnitOfWork work) {
    schedules.forEach(planned -> LockedSchedules.of(work).expectDue(planned.id()));
    sends().forEach(send -> send.declare(work));
  }

  @Override
  public Boolean execute(UnitOfWork work) {
    boolean stillDue = false;
    for (PlannedSchedule planned : schedules) {
      stillDue |=
          LockedSchedules.of(work)
              .find(planned.id(), planned.revision())
              .filter(schedule -> planned.nextAt().equals(schedule.progress().nextAt()))
              .map(schedule -> sendDue(schedule, planned, work))
              .orElse(false);
    }
    return stillDue;
  }

  /**
   * Decides by the time of the locks. Returns true if an instant is due that has no command yet.
   */
  private static boolean sendDue(Schedule schedule, PlannedSchedule planned, UnitOfWork work) {
    LockedSchedules schedules = LockedSchedules.of(work);
    DueOccurrences due = new DueOccurrences(schedule, work.now(), schedules::add);
    due.skipByPolicy();
    try {
      while (due.next().isPresent()) {
        if (planned.refusal() != null) {
          throw planned.refusal();
        }
        if (!planned.sends().containsKey(due.next().get())) {
          return true;
        }
        due.decide(sendNext(schedule, planned, work));
      }
    } catch (RestanteException refusal) {
      schedules.refuse(schedule, refusal.code());
    }
    return false;
  }

  private static Outcome sendNext(Schedule schedule, PlannedSchedule planned, UnitOfWork work) {
    ScheduleProgress progress = schedule.progress();
    Instant next = progress.nextAt();
    if (progress.mayBeBackfilled()
        && !LockedSchedules.of(work).sent(schedule.id(), next, next).isEmpty()) {
      return Outcome.DUPLICATE;
    }
    Command<Boolean> send = planned.sends().get(next);
    if (planned.queue() != null && progress.lastSentAt() != null) {
      LockedQueue queue = LockedQueues.of(work).queue(planned.queue());
      Optional<QueueMessage> last =
          queue
              .find(schedule.messageId(Source.PLANNED, progress.lastSentAt()))
              .filter(message -> isOpen(message, work.now()));
      if (last.isPresent()) {
        return schedule.policy().overlap() == SchedulePolicy.Overlap.SKIP
            ? Outcome.OVERLAP
            : replace(queue, last.get(), send, work);
      }
    }
    return send.execute(work) ? Outcome.SENT : Outcome.DUPLICATE;
  }

  /** Cancels first, to free the room. If the new message is not stored, the last one stays. */
  private static Outcome replace(
      LockedQueue queue, QueueMessage last, Command<Boolean> send, UnitOfWork work) {
    UnitOfWorkSavepoint savepoint = work.savepoint(send.resources());
    RequestDecision<Boolean> stored =
        RequestDecision.from(
            () -> {
              queue.actions().cancel(last, last.version());
              return send.execute(work);
            });
    if (stored.refusal() != null || !stored.result()) {
      savepoint.rollback();
    }
    return stored.require() ? Outcome.SENT : Outcome.DUPLICATE;
  }

  private static boolean isOpen(QueueMessage message, Instant now) {
    return switch (message.state()) {
      case SCHEDULED, READY -> !message.isExpired(now);
      case LEASED -> true;
      default -> false;
    };
  }

  private Stream<Command<Boolean>> sends() {
    return schedules.stream().flatMap(planned -> planned.sends().values().stream());
  }
}
