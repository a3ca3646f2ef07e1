package io.restante.queue.subqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.platform.database.Rows;
import io.restante.platform.database.UnionAllQuery;
import io.restante.queue.Subqueue;
import io.restante.queue.message.QueueMessage;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Tables {@code subqueue} and {@code subqueue_place} of one queue, in memory. */
final class MemorySubqueueStore extends SubqueueStore {
  final Map<Subqueue, Stored> rows = new HashMap<>();
  final Map<Long, Place> places = new TreeMap<>();

  /** The number of rows of each read. */
  final List<Integer> reads = new ArrayList<>();

  private final LongFunction<QueueMessage> bySequence;

  record Stored(Subqueue name, long ready, long firstPlace, long inFlight, Long turn) {
    SubqueueRow read() {
      try {
        return new SubqueueRow(
            Rows.of(key(name), name.priority(), ready, firstPlace, inFlight, turn));
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  record Place(Subqueue name, long place, long sequence) {
    static Place of(QueueMessage message) {
      return new Place(message.subqueue(), message.place(), message.sequence());
    }
  }

  MemorySubqueueStore(LongFunction<QueueMessage> bySequence) {
    this.bySequence = bySequence;
  }

  @Override
  public List<PlacedMessage> messages(long queueId, List<Range> ranges, long largest) {
    assertThat(ranges).hasSizeBetween(1, UnionAllQuery.MAX_PARTS);
    return counted(
        ranges.stream()
            .flatMap(
                range ->
                    places.values().stream()
                        .filter(row -> row.name().equals(range.name()))
                        .filter(row -> row.place() >= range.first())
                        .limit(range.rows()))
            .sorted(Comparator.comparingLong(Place::place))
            .map(row -> new PlacedMessage(row.place(), bySequence.apply(row.sequence()), null))
            .toList());
  }

  @Override
  List<SubqueueRow> ofKeys(long queueId, Collection<String> keys) {
    return counted(
        rows.values().stream()
            .filter(row -> keys.contains(key(row.name())))
            .map(Stored::read)
            .toList());
  }

  @Override
  List<SubqueueRow> turns(long queueId, int priority, long first, long limit) {
    List<String> keys =
        rows.values().stream()
            .filter(row -> row.name().priority() == priority)
            .filter(row -> row.turn() != null && row.turn() >= first)
            .sorted(Comparator.comparing(Stored::turn))
            .limit(limit)
            .map(row -> key(row.name()))
            .toList();
    assertThat(keys).as("a search asks for no more rows than exist").hasSize((int) limit);
    return ofKeys(queueId, keys);
  }

  @Override
  Set<Long> existingPlaces(long queueId, Collection<QueueMessage> messages) {
    return messages.stream()
        .map(QueueMessage::place)
        .filter(places::containsKey)
        .collect(Collectors.toSet());
  }

  @Override
  void writePlaces(long queueId, Collection<QueueMessage> added, Collection<QueueMessage> removed) {
    removed.forEach(message -> assertThat(places.remove(message.place())).isNotNull());
    added.forEach(message -> assertThat(places.put(message.place(), Place.of(message))).isNull());
  }

  @Override
  void write(long queueId, List<SubqueueRow> kept, List<SubqueueRow> gone) {
    gone.forEach(row -> assertThat(rows.remove(row.name())).isNotNull());
    for (SubqueueRow row : kept) {
      LazySortedSet<QueueMessage> ready = row.ready();
      rows.put(
          row.name(),
          new Stored(row.name(), ready.size(), ready.first(), row.inFlight(), row.turn()));
    }
  }

  private <T> List<T> counted(List<T> found) {
    reads.add(found.size());
    return found;
  }
}
