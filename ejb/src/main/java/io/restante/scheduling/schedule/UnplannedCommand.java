package io.restante.scheduling.schedule;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.scheduling.schedule.HistoryEntry.Outcome;
import io.restante.scheduling.schedule.HistoryEntry.Source;
import java.time.Instant;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A command that sends a run, or one batch of a backfill, in the caller's transaction. A refusal
 * rolls that transaction back. The result is the number of stored messages, or empty if the
 * schedule has changed since it was read.
 */
record UnplannedCommand(
    long id, long revision, Source origin, SortedMap<Instant, Command<Boolean>> sends)
    implements Command<OptionalInt> {
  @Override
  public Collection<ResourceId> resources() {
    return Stream.concat(
            sends.values().stream().flatMap(send -> send.resources().stream()),
            Stream.of(ResourceKind.SCHEDULE.resource(id)))
        .toList();
  }

  @Override
  public void declare(UnitOfWork work) {
    sends.values().forEach(send -> send.declare(work));
  }

  @Override
  public OptionalInt execute(UnitOfWork work) {
    LockedSchedules schedules = LockedSchedules.of(work);
    Instant first = sends.firstKey();
    ScheduleProgress progress = schedules.find(id, revision).map(Schedule::progress).orElse(null);
    if (progress == null || (origin == Source.RUN && progress.nextRun(first).isAfter(first))) {
      return OptionalInt.empty();
    }
    Set<Instant> known =
        origin == Source.RUN ? Set.of() : schedules.sent(id, first, sends.lastKey());
    int stored = 0;
    for (Instant instant : sends.keySet()) {
      if (!known.contains(instant)) {
        boolean isNew = sends.get(instant).execute(work);
        stored += isNew ? 1 : 0;
        progress.sentOutsidePlan(origin, instant);
        schedules.add(
            new HistoryEntry(
                id,
                instant,
                origin,
                instant,
                1,
                isNew ? Outcome.SENT : Outcome.DUPLICATE,
                work.now()));
      }
    }
    return OptionalInt.of(stored);
  }
}
