package io.restante.topic.store;

import io.restante.access.Protection;
import io.restante.engine.body.ContentRedactor;
import io.restante.engine.body.MessageBody;
import io.restante.topic.PublishedEvent;

/** Removes from events the protected fields and headers that a caller may not read. */
public final class RedactedEvents {
  private RedactedEvents() {}

  /** Returns an event without the hidden parts, and without its original form, which has them. */
  public static PublishedEvent without(Protection hidden, PublishedEvent event) {
    if (hidden.isEmpty()) {
      return event;
    }
    MessageBody content =
        ContentRedactor.apply(
            hidden,
            new MessageBody(event.payload(), event.headers(), event.contentType(), event.amqp()));
    return new PublishedEvent(
        event.position(),
        event.sequence(),
        event.eventId(),
        event.type(),
        event.key(),
        content.payload(),
        content.headers(),
        event.details(),
        event.publishedAt(),
        null,
        hidden,
        content.contentType(),
        content.amqp());
  }
}
