package io.restante.topic.store;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.ResultRow;
import io.restante.topic.EventFilter;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * A row of table {@code topic_event}: an event without its body.
 *
 * @param contentHash a keyed hash, by which a repeated event is recognized
 * @param bytes the size of the event, as limits count it
 * @param totals the position, the time, and the totals up to this event
 * @param sequence the number of the transaction that published the event
 * @param nullPayload whether the payload is {@code null}. Such an event removes its key from the
 *     latest events
 * @param filterHeaders the values of the topic's {@link FilterHeaders}
 */
public record StoredEvent(
    long topicId,
    String eventId,
    byte[] contentHash,
    String type,
    String key,
    int bytes,
    EventTotals totals,
    long sequence,
    boolean nullPayload,
    Map<String, String> filterHeaders) {
  static final List<String> COLUMNS =
      List.of(
          "topic_id",
          "event_id",
          "content_hash",
          "type",
          "event_key",
          "body_bytes",
          "position",
          "total_events",
          "total_bytes",
          "published_at",
          "sequence",
          "null_payload",
          "filter_headers");

  static StoredEvent read(ResultRow row) throws SQLException {
    return new StoredEvent(
        row.number(),
        row.text(),
        row.bytes(),
        row.text(),
        row.text(),
        row.integer(),
        EventTotals.read(row),
        row.number(),
        row.flag(),
        FilterHeaders.fromColumn(row.text()));
  }

  public long position() {
    return totals.position();
  }

  /** Returns true if both were stored by the same publish. */
  public boolean isSameAs(StoredEvent other) {
    return topicId == other.topicId && eventId.equals(other.eventId) && totals.equals(other.totals);
  }

  public boolean matches(EventFilter filter) {
    return filter.matches(type, key, filterHeaders);
  }

  /** Sets the parameters of an insert with {@link #COLUMNS}. */
  void bindTo(PreparedStatement row) throws SQLException {
    row.setLong(1, topicId);
    row.setString(2, eventId);
    row.setBytes(3, contentHash);
    row.setString(4, type);
    row.setString(5, key);
    row.setInt(6, bytes);
    row.setLong(7, totals.position());
    row.setLong(8, totals.events());
    row.setLong(9, totals.bytes());
    row.setObject(10, BulkInsert.utc(totals.publishedAt()));
    row.setLong(11, sequence);
    row.setBoolean(12, nullPayload);
    row.setString(13, FilterHeaders.toColumn(filterHeaders));
  }
}
