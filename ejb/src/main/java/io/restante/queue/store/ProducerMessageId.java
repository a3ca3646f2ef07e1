package io.restante.queue.store;

import jakarta.json.stream.JsonGenerator;

/** A queue, and the id that a producer gave to a message. */
public record ProducerMessageId(long queueId, String messageId) {
  void writeTo(JsonGenerator json) {
    json.writeStartArray().write(queueId).write(messageId).writeEnd();
  }
}
