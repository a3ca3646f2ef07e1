package io.restante.topic.group.store;

import io.restante.platform.database.ResultRow;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stores consecutive unfinished events of a group as one row of table {@code topic_delivery}. The
 * row stands for one event, or for several that differ only in having the next position, the next
 * fence and the next number.
 */
public record UnfinishedEventRange(UnfinishedEvent first, int size) {
  /** A part of the format: a search for an event reads this many earlier positions. */
  static final int MAX_SIZE = 100;

  static final List<String> COLUMNS =
      Stream.concat(UnfinishedEvent.COLUMNS.stream(), Stream.of("events")).toList();

  public static UnfinishedEventRange of(UnfinishedEvent only) {
    return new UnfinishedEventRange(only, 1);
  }

  static UnfinishedEventRange read(ResultRow row) throws SQLException {
    return new UnfinishedEventRange(UnfinishedEvent.read(row), row.integer());
  }

  /** Returns the first {@code limit} events of some ranges. */
  public static List<UnfinishedEvent> events(List<UnfinishedEventRange> ranges, int limit) {
    return ranges.stream().flatMap(range -> range.events().stream()).limit(limit).toList();
  }

  public long position() {
    return first.position();
  }

  /** Returns the position after the last event. */
  public long end() {
    return position() + size;
  }

  public List<UnfinishedEvent> events() {
    return IntStream.range(0, size).mapToObj(first::shifted).toList();
  }

  /** Returns the event at a position of this range. */
  public UnfinishedEvent at(long position) {
    return first.shifted(position - position());
  }

  /**
   * Returns true if an event can be the next one of this range. Events that hold a key, and those
   * of replays and redrives, are searched one by one. So they have their own rows.
   */
  public boolean isFollowedBy(UnfinishedEvent next) {
    return size < MAX_SIZE
        && first.eventKey() == null
        && first.number() > 0
        && !first.hasDeadLetter()
        && next.equals(first.shifted(size));
  }

  /** Returns this range with the event that follows it. */
  public UnfinishedEventRange extended() {
    return new UnfinishedEventRange(first, size + 1);
  }

  void bindTo(PreparedStatement row) throws SQLException {
    first.bindTo(row);
    row.setInt(COLUMNS.size(), size);
  }
}
