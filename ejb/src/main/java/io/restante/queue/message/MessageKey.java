package io.restante.queue.message;

import jakarta.json.stream.JsonGenerator;
import java.util.Comparator;

/** The primary key of a message: its queue and its sequence. */
public record MessageKey(long queueId, long sequence) {
  /** The order in which transactions lock the rows of messages. */
  public static final Comparator<MessageKey> LOCK_ORDER =
      Comparator.comparingLong(MessageKey::queueId).thenComparingLong(MessageKey::sequence);

  public void writeTo(JsonGenerator json) {
    json.writeStartArray().write(queueId).write(sequence).writeEnd();
  }

  /** Returns true if the other message is the next one of the same queue. */
  public boolean precedes(MessageKey other) {
    return queueId == other.queueId && sequence + 1 == other.sequence;
  }
}
