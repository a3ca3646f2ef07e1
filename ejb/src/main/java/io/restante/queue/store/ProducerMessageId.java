package io.restante.queue.store;

import jakarta.json.stream.JsonGenerator;

/** The key by which a message is deduplicated: its queue, and the id that its producer gave it. */
public record ProducerMessageId(long queueId, String messageId) {
  void writeTo(JsonGenerator json) {
    json.writeStartArray().write(queueId).write(messageId).writeEnd();
  }
}
