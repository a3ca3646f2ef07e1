package io.restante.scheduling.schedule;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.due.SendItem;
import io.restante.engine.command.Command;
import io.restante.engine.command.CommandTransaction;
import io.restante.error.NotFoundException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.precondition.Precondition;
import io.restante.schedule.Occurrence;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.SchedulePlan;
import io.restante.scheduling.due.SendCommandFactory;
import io.restante.scheduling.due.TargetCheck;
import io.restante.scheduling.schedule.HistoryEntry.Source;
import io.restante.scheduling.schedule.plan.Timetable;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sends the item of a schedule outside its plan: for a manual run, or for a backfill. Each
 * transaction reads the schedule without a lock, because a mailbox must be locked before it. If the
 * schedule has changed by then, the transaction reads it again, now under its lock.
 */
@Stateless
public class UnplannedSends {
  @Inject private ScheduleStore store;
  @Inject private ScheduleContents contents;
  @Inject private HistoryStore history;
  @Inject private SendCommandFactory sends;
  @Inject private TargetCheck targets;
  @Inject private CommandTransaction transaction;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  public Occurrence run(Caller caller, ScheduleAddress address, Precondition precondition) {
    Schedule schedule = require(caller, address, precondition);
    SendItem item = requireSendable(caller, schedule);
    Instant instant = schedule.progress().nextRun(clock.instant());
    if (send(schedule, item, Source.RUN, List.of(instant)).isEmpty()) {
      return run(caller, address, precondition);
    }
    audit.record(entry(caller, "schedule.run", address));
    return schedule.occurrence(Source.RUN, instant, false);
  }

  /** Runs the first batch of a backfill. */
  public Backfill.Result backfill(
      Caller caller, ScheduleAddress address, Backfill range, Precondition precondition) {
    Schedule schedule = require(caller, address, precondition);
    if (range.to().isAfter(clock.instant())) {
      throw new ValidationFailedException("to", "must not be in the future");
    }
    SendItem item = requireSendable(caller, schedule);
    int limit = schedule.share(1);
    List<Instant> found = instants(schedule.plan(), range).limit(limit + 1L).toList();
    List<Instant> batch = found.stream().limit(limit).toList();
    Instant nextFrom = found.size() > limit ? found.get(limit) : null;
    Set<Instant> known =
        history.sent(schedule.id(), range.from(), nextFrom == null ? range.to() : nextFrom);
    List<Instant> open = batch.stream().filter(instant -> !known.contains(instant)).toList();
    int sent = open.size();
    if (!range.dryRun() && sent > 0) {
      OptionalInt stored = send(schedule, item, Source.BACKFILL, open);
      if (stored.isEmpty()) {
        return backfill(caller, address, range, precondition);
      }
      sent = stored.getAsInt();
      audit.record(
          entry(caller, "schedule.backfill", address)
              .withDetail("%d occurrences from %s".formatted(sent, open.get(0))));
    }
    return new Backfill.Result(sent, batch.size() - sent, nextFrom);
  }

  /** A cron expression also has instants before its schedule began. A period counts from there. */
  private Stream<Instant> instants(SchedulePlan plan, Backfill range) {
    boolean beginsEarlier =
        plan.type() == SchedulePlan.Type.CRON && range.from().isBefore(plan.from());
    return Timetable.of(
            beginsEarlier
                ? plan.between(range.from().truncatedTo(ChronoUnit.SECONDS), plan.until())
                : plan)
        .allAfter(range.from().minusMillis(1))
        .takeWhile(range.to()::isAfter);
  }

  /**
   * Returns the item of a schedule, if the caller may send it too. Otherwise a caller could send
   * any number of messages with the grants of the schedule's principal.
   */
  private SendItem requireSendable(Caller caller, Schedule schedule) {
    SendItem item = contents.item(schedule.id());
    targets.require(item, schedule.origin(caller, Source.RUN, clock.instant()));
    return item;
  }

  private OptionalInt send(
      Schedule schedule, SendItem item, Source origin, List<Instant> instants) {
    SortedMap<Instant, Command<Boolean>> commands = new TreeMap<>();
    instants.forEach(
        instant -> commands.put(instant, sends.of(item, schedule.origin(origin, instant))));
    return transaction.runWithCaller(
        new UnplannedCommand(schedule.id(), schedule.revision(), origin, commands));
  }

  private Schedule require(Caller caller, ScheduleAddress address, Precondition precondition) {
    access.require(caller, Capability.SCHEDULE_MANAGE, address);
    Optional<Schedule> present = store.find(address);
    precondition.require("schedule", () -> present.map(Schedule::etag));
    return present.orElseThrow(NotFoundException::new);
  }

  private AuditEntry entry(Caller caller, String action, ScheduleAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}
