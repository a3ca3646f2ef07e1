package io.restante.messaging;

import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.topic.OutgoingEvent;
import java.util.Optional;

/**
 * A message, an event or an envelope that a channel sends.
 *
 * @param value the record of the client
 * @param resource its target, with the domain
 * @param size about the bytes of its payload
 */
record Item(Object value, String resource, String id, int size) {

  /** Returns nothing if the payload is none of the three records. */
  static Optional<Item> of(Object payload) {
    if (payload instanceof OutgoingMessage message) {
      return of(
          message,
          message.queue().domain(),
          message.queue().resource(),
          message.messageId(),
          message.payload().length());
    }
    if (payload instanceof OutgoingEvent event) {
      return of(
          event,
          event.topic().domain(),
          event.topic().resource(),
          event.eventId(),
          event.payload().length());
    }
    return payload instanceof Submission envelope
        ? of(
            envelope,
            envelope.mailbox().domain(),
            envelope.mailbox().resource(),
            envelope.messageId(),
            envelope.body() == null ? 0 : envelope.body().length)
        : Optional.empty();
  }

  private static Optional<Item> of(
      Object value, String domain, String resource, String id, int size) {
    return Optional.of(new Item(value, domain + '/' + resource, id, size));
  }

  /** Returns the item with the headers of a span. An envelope has no headers. */
  Item in(Spans.Span span) {
    Object traced = value;
    if (value instanceof OutgoingMessage message && !span.equals(Spans.Span.NONE)) {
      traced = message.withHeaders(span.addTo(message.headers()));
    } else if (value instanceof OutgoingEvent event && !span.equals(Spans.Span.NONE)) {
      traced = event.withHeaders(span.addTo(event.headers()));
    }
    return new Item(traced, resource, id, size);
  }
}
