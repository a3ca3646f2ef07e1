package io.restante.topic.group.store;

import io.restante.platform.database.ResultRow;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/**
 * A row of table {@code topic_busy_key}: a key with unfinished events, in a group with strict
 * order.
 *
 * @param head the position of the only event of the key that can be leased; 0 if the key is free
 * @param waiting how many events of the key wait with a row
 * @param oldest the position of the first event of the key that the group has never finished, or 0.
 *     Its row holds the checkpoint for the events behind it
 * @param passedOver how many examined events wait behind the oldest one, without a row
 */
public record BusyKey(
    long groupId, String key, long head, long waiting, long oldest, long passedOver) {

  static final List<String> COLUMNS =
      List.of("group_id", "event_key", "head", "waiting", "oldest", "passed_over");

  /** Returns a key without unfinished events. It has no row. */
  public static BusyKey free(long groupId, String key) {
    return new BusyKey(groupId, key, 0, 0, 0, 0);
  }

  static BusyKey read(ResultRow row) throws SQLException {
    return new BusyKey(
        row.number(), row.text(), row.number(), row.number(), row.number(), row.number());
  }

  public boolean isFree() {
    return head == 0;
  }

  /** Returns true if an event of this key waits without a row. */
  public boolean passesOver(long position) {
    return oldest != 0 && position > oldest;
  }

  public BusyKey passOver() {
    return new BusyKey(groupId, key, head, waiting, oldest, passedOver + 1);
  }

  /** Adds an event with a row. It becomes the head if the key is free. Otherwise it waits. */
  public BusyKey add(UnfinishedEvent event) {
    return new BusyKey(
        groupId,
        key,
        isFree() ? event.position() : head,
        isFree() ? waiting : waiting + 1,
        event.number() > 0 ? event.position() : oldest,
        passedOver);
  }

  /** Replaces the finished head by the first waiting event, or by none if that is null. */
  public BusyKey replaceHead(UnfinishedEvent next) {
    return next == null
        ? new BusyKey(groupId, key, 0, 0, oldest, passedOver)
        : new BusyKey(groupId, key, next.position(), waiting - 1, oldest, passedOver);
  }

  /** Removes the finished oldest event. If another one follows, it is about to get a row. */
  public BusyKey finishOldest(boolean followed) {
    return new BusyKey(groupId, key, head, waiting, 0, followed ? passedOver - 1 : 0);
  }

  void bindTo(PreparedStatement row) throws SQLException {
    row.setLong(1, groupId);
    row.setString(2, key);
    row.setLong(3, head);
    row.setLong(4, waiting);
    row.setLong(5, oldest);
    row.setLong(6, passedOver);
  }
}
