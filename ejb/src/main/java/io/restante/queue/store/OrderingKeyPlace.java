package io.restante.queue.store;

import io.restante.queue.message.QueueMessage;
import jakarta.json.stream.JsonGenerator;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * A row of table {@code queue_order}: the place of a message among the unfinished messages with its
 * ordering key.
 */
public record OrderingKeyPlace(long queueId, String orderingKey, long place, long sequence) {
  public static OrderingKeyPlace of(QueueMessage message) {
    return new OrderingKeyPlace(
        message.key().queueId(), message.orderingKey(), message.keyPlace(), message.sequence());
  }

  void bindTo(PreparedStatement row) throws SQLException {
    row.setLong(1, queueId);
    row.setString(2, orderingKey);
    row.setLong(3, place);
    row.setLong(4, sequence);
  }

  void writeTo(JsonGenerator json) {
    json.writeStartArray()
        .write(queueId)
        .write(orderingKey)
        .write(place)
        .write(sequence)
        .writeEnd();
  }
}
