package io.restante.spring;

import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.mailbox.PendingEnvelope;
import io.restante.queue.VerifiedSender;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.messaging.MessageHeaders;

/**
 * A message, an event or an envelope, as far as they are alike.
 *
 * @param original the object of the client
 * @param headers those of the sender
 * @param facts the values of {@link RestanteHeaders}
 */
record Incoming(
    Object original,
    Supplier<byte[]> content,
    Map<String, String> headers,
    Map<String, Object> facts) {
  /** The header with the type of a message in a queue. */
  static final String TYPE = "type";

  static Incoming of(ReceivedMessage message) {
    Map<String, String> headers = message.headers();
    String type = headers.getOrDefault(TYPE, headers.get("amqp.subject"));
    Map<String, Object> facts =
        facts(
            message.messageId(),
            message.attempt(),
            message.orderingKey(),
            type,
            message.contentType());
    VerifiedSender sender = message.verifiedSender();
    if (sender != null) {
      facts.put(RestanteHeaders.VERIFIED_SENDER, sender.principalId());
      facts.put(RestanteHeaders.VERIFIED_DEVICE, sender.device());
    }
    return new Incoming(message, message::bytes, headers, facts);
  }

  static Incoming of(ReceivedEvent event) {
    return new Incoming(
        event,
        event::bytes,
        event.headers(),
        facts(event.eventId(), event.attempt(), event.key(), event.type(), event.contentType()));
  }

  static Incoming of(PendingEnvelope envelope) {
    return new Incoming(
        envelope, envelope::body, Map.of(), facts(envelope.messageId(), null, null, null, null));
  }

  /** Returns false if the worker has given the message up. An envelope has no lease. */
  boolean isLeased() {
    if (original instanceof ReceivedMessage message) {
      return message.isLeased();
    }
    return !(original instanceof ReceivedEvent event) || event.isLeased();
  }

  /** Returns the type, or null. */
  String type() {
    return (String) facts.get(RestanteHeaders.TYPE);
  }

  /** A sender cannot set a header that looks like a fact. */
  MessageHeaders messageHeaders() {
    Map<String, Object> all = new HashMap<>(headers);
    all.putAll(facts);
    all.values().removeIf(Objects::isNull);
    return new UnchangedHeaders(all);
  }

  private static Map<String, Object> facts(
      String id, Integer attempt, String key, String type, String contentType) {
    Map<String, Object> facts = new HashMap<>();
    facts.put(RestanteHeaders.ID, id);
    facts.put(RestanteHeaders.ATTEMPT, attempt);
    facts.put(RestanteHeaders.KEY, key);
    facts.put(RestanteHeaders.TYPE, type);
    facts.put(RestanteHeaders.CONTENT_TYPE, contentType);
    facts.put(RestanteHeaders.VERIFIED_SENDER, null);
    facts.put(RestanteHeaders.VERIFIED_DEVICE, null);
    return facts;
  }

  /** Spring would replace the headers {@code id} and {@code timestamp} by values of its own. */
  private static final class UnchangedHeaders extends MessageHeaders {
    private static final long serialVersionUID = 1L;

    UnchangedHeaders(Map<String, Object> headers) {
      super(null, ID_VALUE_NONE, -1L);
      getRawHeaders().putAll(headers);
    }
  }
}
