package io.restante.topic.group.administration;

import io.restante.command.Command;
import io.restante.command.CommandBus;
import io.restante.database.BoundedSweep;
import io.restante.idempotency.Answer;
import io.restante.pipeline.Decision;
import io.restante.topic.group.Excluded;
import io.restante.topic.group.GroupChange;
import io.restante.topic.group.GroupReader;
import io.restante.topic.group.SkipEventsCommand;
import io.restante.topic.group.store.EventRun;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.StoredGroup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * The periodic work for groups. It searches without locks, and changes groups by commands that do
 * not wait for a lock. If a command fails, the next run repeats it.
 */
@ApplicationScoped
class GroupMaintenance {

  private static final Logger LOG = Logger.getLogger(GroupMaintenance.class);

  private static final int BATCHES = 20;
  private static final int GROUPS = 200;
  private static final int EVENTS = 1_000;
  private static final int READS = 200;

  /** Longer than a receive waits. Groups with consumers examine their events themselves. */
  private static final Duration IDLE = Duration.ofSeconds(40);

  @Inject private GroupReader reader;
  @Inject private CommandBus commands;

  /** The last position that groups of a topic have examined. */
  private record Examined(long topicId, long position) {}

  /** Parks events whose last lease has expired. */
  void parkExhausted() {
    for (GroupEntry group : reader.entries(reader.withExhausted())) {
      BoundedSweep.run(
          limit ->
              run(new GroupChange<>(group, List.of(), locked -> locked.expire(limit)), 0).join(),
          BATCHES);
    }
  }

  /**
   * Moves idle groups past events that their filters exclude, so that the topic need not keep them.
   */
  void skipExcluded() {
    List<StoredGroup> page = reader.idleWithFilter(0, IDLE, GROUPS);
    while (!page.isEmpty()) {

      skip(page);
      page = reader.idleWithFilter(page.get(page.size() - 1).group().id(), IDLE, GROUPS);
    }
  }

  private void skip(List<StoredGroup> groups) {
    Map<Long, Excluded> excluded = new HashMap<>();
    groups.stream()
        .filter(group -> !group.hasLostEvents())
        .collect(
            Collectors.groupingBy(
                group ->
                    new Examined(group.progress().topicId(), group.progress().window().issued())))
        .forEach((place, together) -> excluded.putAll(examine(place, together)));
    excluded.values().removeIf(events -> events.last() == null);
    reader.entries(excluded.keySet()).stream()
        .map(group -> run(new SkipEventsCommand(group, excluded.get(group.id())), 0L))
        .toList()
        .forEach(CompletableFuture::join);
  }

  /**
   * Reads the events once for groups at the same place. Begins with one new event, because most
   * idle groups are directly before an event that they select.
   */
  private Map<Long, Excluded> examine(Examined place, List<StoredGroup> groups) {
    Map<Long, Excluded> excluded = new HashMap<>();
    groups.forEach(
        group ->
            excluded.put(
                group.group().id(),
                Excluded.none(group.progress(), group.group().settings().filter())));
    long position = place.position();
    for (int read = 0; read < READS; read++) {
      int limit = read == 0 ? 2 : EVENTS;
      EventRun run = reader.eventsFrom(place.topicId(), position, limit);
      excluded.replaceAll((id, events) -> extend(events, run));
      if (run.events().size() < limit
          || excluded.values().stream().noneMatch(events -> events.covers(run))) {
        break;
      }
      position = run.end() - 1;
    }
    return excluded;
  }

  /** If this node lacks a key or memory for the events, the next run tries again. */
  private Excluded extend(Excluded events, EventRun run) {
    return events.filter().selector() == null
        ? events.extend(run)
        : Objects.requireNonNullElse(
            Decision.from(() -> reader.extend(events, run)).result(), events);
  }

  private <T> CompletableFuture<T> run(Command<T> command, T ifFailed) {
    return CompletableFuture.completedFuture(command)
        .thenCompose(commands::run)
        .thenApply(Answer::outcome)
        .exceptionally(
            failure -> {
              LOG.debugf("The next run changes %s: %s", command.resources(), failure.getMessage());
              return ifFailed;
            });
  }
}
