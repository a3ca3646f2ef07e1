package io.restante.topic.group.administration;

import io.restante.engine.command.CommandTransaction;
import io.restante.engine.selector.SelectorTimer;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.topic.group.GroupChangeCommand;
import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.StoredGroup;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventFilterEvaluator;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.StoredEvent;
import io.restante.topic.store.TopicCounters;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Delivers finished events again, to one group. The caller has locked the topic and the group. */
@ApplicationScoped
class GroupReplay {

  /** Replayed events do not count towards the window, so they need a limit of their own. */
  private static final int MAX_UNFINISHED = 100_000;

  /** The replay holds a request thread, and the publishers of its topic wait. */
  private static final Duration MAX_SELECTOR_TIME = Duration.ofMillis(500);

  @Inject private EventStore events;
  @Inject private EventEncryption encryption;
  @Inject private DeadEventStore dead;
  @Inject private CommandTransaction transaction;

  Replayed run(
      TopicCounters topic, GroupEntry entry, StoredGroup group, ReplaySelection selection) {
    group.requireHistory();
    if (group.progress().unfinished() >= MAX_UNFINISHED) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "The group has too many unfinished events. Replay when its consumers have caught up.");
    }
    List<StoredEvent> found =
        selection.key() == null ? at(topic, selection.positions()) : ofKey(topic, group, selection);
    EventFilterEvaluator.FilterResult part =
        new EventFilterEvaluator(
                group.group().settings().filter(),
                events,
                encryption,
                new SelectorTimer(MAX_SELECTOR_TIME))
            .inTime(found.subList(0, Math.min(found.size(), ReplaySelection.MAX_EVENTS)));
    boolean hasMore = part.decided() < found.size();
    if (hasMore && selection.key() == null) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "The selector of the group is too slow for so many events. Nothing was replayed. Replay at most %d positions in a request."
              .formatted(Math.max(1, part.decided() / 2)));
    }
    List<Long> positions = found.stream().limit(part.decided()).map(StoredEvent::position).toList();
    List<DeadEvent> parked = dead.at(entry.id(), positions);
    if (!parked.isEmpty()) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The event at position %d is a dead letter. Redrive it. Nothing was replayed."
              .formatted(parked.get(0).position()));
    }
    int replayed =
        transaction.runWithCaller(
            new GroupChangeCommand<>(entry, positions, locked -> locked.replay(part.selected())));
    return new Replayed(replayed, hasMore, hasMore ? positions.get(positions.size() - 1) : null);
  }

  private List<StoredEvent> at(TopicCounters topic, List<Long> positions) {
    positions.forEach(position -> topic.requireEvent("positions", position));
    return List.copyOf(new TreeMap<>(events.at(topic.topicId(), positions)).values());
  }

  private List<StoredEvent> ofKey(
      TopicCounters topic, StoredGroup group, ReplaySelection selection) {
    long after = Objects.requireNonNullElse(selection.after(), topic.firstPosition() - 1);
    topic.requireAfter(after);
    long issued = group.progress().window().issued();
    long through = Math.min(issued, Objects.requireNonNullElse(selection.through(), issued));
    return events.withoutBodies(
        new EventStore.Range(topic.topicId(), after + 1, through + 1, null, selection.key()),
        ReplaySelection.MAX_EVENTS + 1);
  }
}
