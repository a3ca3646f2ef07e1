package io.restante.spring;

import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends messages, events and envelopes. The template is thread-safe.
 *
 * <p>With a {@code DataSource}, an item is stored in the outbox, as a part of the current
 * transaction if there is one. Without the outbox, a call returns when the server has the item.
 *
 * <p>A payload of the type {@code String} is JSON text. The application's mapper writes all others.
 */
public final class RestanteTemplate {
  private final Sender sender;
  private final JsonMapper json;
  private final String domain;
  private final Traces traces;

  RestanteTemplate(Sender sender, JsonMapper json, String domain, Traces traces) {
    this.sender = sender;
    this.json = json;
    this.domain = domain;
    this.traces = traces;
  }

  /** Sends a message to a queue in the domain {@code restante.domain}. */
  public void enqueue(String queue, String messageId, Object payload) {
    send(OutgoingMessage.of(new QueueAddress(domain, queue), messageId, text(payload)));
  }

  /** Sends an event without a key to a topic in the domain {@code restante.domain}. */
  public void publish(String topic, String eventId, String type, Object payload) {
    send(OutgoingEvent.of(new TopicAddress(domain, topic), eventId, type, null, text(payload)));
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

  private String text(Object payload) {
    return payload instanceof String text ? text : json.writeValueAsString(payload);
  }
}
