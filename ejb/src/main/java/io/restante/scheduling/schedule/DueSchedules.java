package io.restante.scheduling.schedule;

import io.restante.access.Capability;
import io.restante.due.SendItem;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.Command;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.database.FailureLog;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.store.QueueEntry;
import io.restante.schedule.SchedulePolicy;
import io.restante.scheduling.due.DueWork;
import io.restante.scheduling.due.SendCommandFactory;
import io.restante.scheduling.schedule.HistoryEntry.Outcome;
import io.restante.scheduling.schedule.HistoryEntry.Source;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes the commands for due schedules, without locks: it finds the instants, checks the grants,
 * and encrypts the messages.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class DueSchedules implements DueWork {
  @Inject private ScheduleStore store;
  @Inject private ScheduleContents contents;
  @Inject private SendCommandFactory sends;
  @Inject private QueueDirectory queues;
  @Inject private Clock clock;

  @Override
  public ResourceKind kind() {
    return ResourceKind.SCHEDULE;
  }

  @Override
  public List<Command<Boolean>> plan(List<Long> ids) {
    List<Schedule> schedules = store.read(ids);
    Map<Long, EncryptedBody> items = contents.read(ids);
    List<DueSchedulesCommand.PlannedSchedule> planned = new ArrayList<>();
    for (Schedule schedule : schedules) {
      try {
        // These decisions change only a copy. The command decides again under the lock.
        DueOccurrences due = new DueOccurrences(schedule, clock.instant(), entry -> {});
        if (!schedule.isPaused() && due.next().isPresent()) {
          planned.add(plan(schedule, due, items.get(schedule.id()), schedule.share(ids.size())));
        }
      } catch (ValidationFailedException unknown) {
        // The schedule stays due for a node with newer time zone data.
        FailureLog.failed("A schedule whose time zone or plan this node does not know", unknown);
      }
    }
    return planned.isEmpty() ? List.of() : List.of(new DueSchedulesCommand(planned));
  }

  private DueSchedulesCommand.PlannedSchedule plan(
      Schedule schedule, DueOccurrences due, EncryptedBody content, int limit) {
    Instant nextAt = schedule.progress().nextAt();
    try {
      SendItem item = contents.decrypt(schedule.id(), content);
      SchedulePolicy.Overlap overlap = schedule.policy().overlap();
      if (overlap == SchedulePolicy.Overlap.REPLACE) {
        sends.requireGrant(Capability.QUEUE_CANCEL, item, schedule.origin(Source.PLANNED, nextAt));
      }
      Map<Instant, Command<Boolean>> commands = new HashMap<>();
      due.skipByPolicy();
      while (commands.size() < limit && due.next().isPresent()) {
        Instant instant = due.next().get();
        commands.put(instant, sends.of(item, schedule.origin(Source.PLANNED, instant)));
        due.decide(Outcome.SENT);
      }
      QueueEntry queue =
          overlap == SchedulePolicy.Overlap.ALLOW
              ? null
              : queues.require(schedule.queue().orElseThrow());
      return new DueSchedulesCommand.PlannedSchedule(
          schedule.id(), schedule.revision(), nextAt, commands, queue, null);
    } catch (RestanteException refusal) {
      return new DueSchedulesCommand.PlannedSchedule(
          schedule.id(), schedule.revision(), nextAt, Map.of(), null, refusal);
    }
  }
}
