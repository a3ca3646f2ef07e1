package io.restante.spring;

import io.restante.client.mapper.PayloadMapper;
import io.restante.content.Payloads;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.util.Map;
import org.springframework.core.env.Environment;

/**
 * Sends messages, events and envelopes. The template is thread-safe.
 *
 * <p>With a {@code DataSource}, an item is stored in the outbox, as a part of the current
 * transaction if there is one. Without the outbox, a call returns when the server has the item.
 *
 * <p>A payload of the type {@code String} is JSON text, and a {@code byte[]} is sent as bytes. The
 * application's mapper writes all others.
 *
 * <p>The methods that take a name use the domain {@code restante.domain}. {@link #send} uses the
 * domain of its address.
 */
public final class RestanteTemplate {
  private static final String BYTES = "application/octet-stream";

  /** Only {@code RestanteTest} sets it, so that its tests can use the same ids. */
  private static final String ONCE_PREFIX = "restante.test.once-prefix";

  private final Sender sender;
  private final PayloadMapper json;
  private final Environment environment;
  private final Traces traces;

  RestanteTemplate(Sender sender, PayloadMapper json, Environment environment, Traces traces) {
    this.sender = sender;
    this.json = json;
    this.environment = environment;
    this.traces = traces;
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
    send(event(topic, eventId, type, null, payload));
  }

  /**
   * Returns the message of {@link #enqueue}. Add headers, keys or a priority, and {@link #send} it.
   */
  public OutgoingMessage message(String queue, String messageId, Object payload) {
    return OutgoingMessage.of(new QueueAddress(domain(), queue), messageId, text(payload))
        .withContentType(typeOf(payload));
  }

  /**
   * Returns an event for {@link #send}, as {@link #message} does for a queue.
   *
   * @param key what the event is about, or null
   */
  public OutgoingEvent event(
      String topic, String eventId, String type, String key, Object payload) {
    return OutgoingEvent.of(new TopicAddress(domain(), topic), eventId, type, key, text(payload))
        .withContentType(typeOf(payload));
  }

  /**
   * Returns the domain {@code restante.domain}. In a {@code RestanteTest}, each test has its own.
   */
  public String domain() {
    return RestanteAutoConfiguration.domain(environment).get();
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
   * the call. In a listener, the transaction is also rolled back if a message fails during it.
   *
   * @throws IllegalStateException if there is no outbox, or its data source has no open transaction
   */
  public boolean once(String scope, String id) {
    String prefix = environment.getProperty(ONCE_PREFIX, "");
    return sender.once(scope == null || scope.isEmpty() ? scope : prefix + scope, id);
  }

  private static String typeOf(Object payload) {
    return payload instanceof byte[] ? BYTES : null;
  }

  private String text(Object payload) {
    if (payload instanceof byte[] bytes) {
      return Payloads.ofBytes(BYTES, bytes);
    }
    return payload instanceof String text ? text : json.write(payload);
  }
}
