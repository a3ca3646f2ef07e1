package io.restante.topic;

import io.restante.body.EncryptedBody;
import io.restante.keys.KeyedDigest;
import io.restante.topic.store.EventId;
import io.restante.topic.store.TopicEntry;

/**
 * An event that is ready to be stored.
 *
 * @param bytes the size of the event, as limits count it
 * @param digest recognizes the event if it is published again
 */
record EventDraft(
    TopicEntry topic,
    String eventId,
    String type,
    String key,
    int bytes,
    boolean nullPayload,
    KeyedDigest digest,
    EncryptedBody body,
    OutgoingEvent.Expected expected) {
  EventId id() {
    return new EventId(topic.id(), eventId);
  }

  EventId keyOfTopic() {
    return new EventId(topic.id(), key);
  }
}
