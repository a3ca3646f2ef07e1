package io.restante.topic.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.platform.keys.KeyedDigest;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.store.EventId;
import io.restante.topic.store.TopicEntry;
import java.util.Map;

/**
 * An event that is ready to be stored.
 *
 * @param bytes the size of the event, as limits count it
 * @param headers all headers. Only the locked topic knows which of them are stored unencrypted
 * @param digest recognizes the event if it is published again
 */
record EventDraft(
    TopicEntry topic,
    String eventId,
    String type,
    String key,
    int bytes,
    boolean nullPayload,
    Map<String, String> headers,
    KeyedDigest digest,
    EncryptedBody body,
    OutgoingEvent.Expected expected) {
  EventId id() {
    return new EventId(topic.id(), eventId);
  }

  EventId keyOfTopic() {
    return new EventId(topic.id(), key);
  }

  EventDraft with(String id, EncryptedBody encrypted) {
    return new EventDraft(
        topic, id, type, key, bytes, nullPayload, headers, digest, encrypted, expected);
  }
}
