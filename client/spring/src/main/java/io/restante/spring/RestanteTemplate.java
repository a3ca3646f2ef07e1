package io.restante.spring;

import io.restante.client.mapper.PayloadMapper;
import io.restante.content.Payloads;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Sends messages, events and envelopes. The template is thread-safe.
 *
 * <p>With a {@code DataSource}, an item is stored in the outbox, as a part of the current
 * transaction if there is one. Without the outbox, a call returns when the server has the item.
 *
 * <p>A payload of the type {@code String} is JSON text, and a {@code byte[]} is sent as bytes. The
 * application's mapper writes all others. With {@code restante.template.bytes-as-json}, the mapper
 * also writes a {@code byte[]}.
 */
public final class RestanteTemplate {
  private static final String BYTES = "application/octet-stream";

  private final Sender sender;
  private final PayloadMapper json;
  private final Supplier<String> domain;
  private final Traces traces;
  private final boolean bytesAsJson;

  RestanteTemplate(
      Sender sender,
      PayloadMapper json,
      Supplier<String> domain,
      Traces traces,
      boolean bytesAsJson) {
    this.sender = sender;
    this.json = json;
    this.domain = domain;
    this.traces = traces;
    this.bytesAsJson = bytesAsJson;
  }

  /** Sends a message to a queue in the domain {@code restante.domain}. */
  public void enqueue(String queue, String messageId, Object payload) {
    send(message(queue, messageId, payload));
  }

  /** Sends a message with the header {@code type}, which chooses its {@link RestanteHandler}. */
  public void enqueue(String queue, String messageId, String type, Object payload) {
    send(message(queue, messageId, payload).withHeaders(Map.of(Incoming.TYPE, type)));
  }

  /** Sends an event without a key to a topic in the domain {@code restante.domain}. */
  public void publish(String topic, String eventId, String type, Object payload) {
    send(
        OutgoingEvent.of(new TopicAddress(domain.get(), topic), eventId, type, null, text(payload))
            .withContentType(typeOf(payload)));
  }

  public void send(OutgoingMessage message) {
    traces.send(
        message.queue().resource(),
        message.headers(),
        headers -> sender.send(message.withHeaders(headers)));
  }

  public void send(OutgoingEvent event) {
    traces.send(
        event.topic().resource(),
        event.headers(),
        headers -> sender.send(event.withHeaders(headers)));
  }

  public void send(Submission envelope) {
    sender.send(envelope);
  }

  /**
   * Returns true the first time for a scope and an id. A rollback of the current transaction undoes
   * the call.
   *
   * @throws IllegalStateException if there is no outbox, or its data source has no open transaction
   */
  public boolean once(String scope, String id) {
    return sender.once(scope, id);
  }

  private OutgoingMessage message(String queue, String messageId, Object payload) {
    return OutgoingMessage.of(new QueueAddress(domain.get(), queue), messageId, text(payload))
        .withContentType(typeOf(payload));
  }

  private String typeOf(Object payload) {
    return payload instanceof byte[] && !bytesAsJson ? BYTES : null;
  }

  private String text(Object payload) {
    if (payload instanceof byte[] bytes && !bytesAsJson) {
      return Payloads.ofBytes(BYTES, bytes);
    }
    return payload instanceof String text ? text : json.write(payload);
  }
}
