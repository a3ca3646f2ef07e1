package io.restante.spring;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A queue, a topic, a consumer group or a mailbox. If it is a bean, the start of the application
 * creates it, unless it exists. It never changes the settings of an existing one.
 */
public final class RestanteResource {
  /** A topic is before its groups. */
  enum Kind {
    QUEUE,
    MAILBOX,
    TOPIC,
    GROUP
  }

  private final Kind kind;
  private final String domain;
  private final String topic;
  private final String name;
  private final JsonObject settings;

  private RestanteResource(
      Kind kind, String domain, String topic, String name, JsonObject settings) {
    this.kind = kind;
    this.domain = domain;
    this.topic = topic;
    this.name = Objects.requireNonNull(name);
    this.settings = settings;
  }

  public static RestanteResource queue(String name) {
    return new RestanteResource(Kind.QUEUE, null, null, name, JsonObject.EMPTY);
  }

  public static RestanteResource topic(String name) {
    return new RestanteResource(Kind.TOPIC, null, null, name, JsonObject.EMPTY);
  }

  /** Returns a consumer group. Its topic must exist, or be a bean too. */
  public static RestanteResource group(String topic, String name) {
    return new RestanteResource(Kind.GROUP, null, topic, name, JsonObject.EMPTY);
  }

  public static RestanteResource mailbox(String name) {
    return new RestanteResource(Kind.MAILBOX, null, null, name, JsonObject.EMPTY);
  }

  /**
   * Returns this resource in another domain than {@code restante.domain}. The domain must exist.
   */
  public RestanteResource inDomain(String other) {
    return new RestanteResource(kind, other, topic, name, settings);
  }

  /**
   * Returns this resource with a field of its {@code PUT} in the REST API, such as {@code
   * maxAttempts}.
   */
  public RestanteResource with(String field, Object value) {
    return new RestanteResource(kind, domain, topic, name, settings.with(field, value));
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT) + " " + (topic == null ? "" : topic + "/") + name;
  }

  Kind kind() {
    return kind;
  }

  /** Instances that start together may both create it. The second request changes nothing. */
  void createIfMissing(RestanteClient client, String usualDomain) {
    String in = Objects.requireNonNullElse(domain, usualDomain);
    switch (kind) {
      case QUEUE -> create(new QueueAddress(in, name), client.queues()::find, client.queues()::put);
      case MAILBOX ->
          create(new MailboxAddress(in, name), client.mailboxes()::find, client.mailboxes()::put);
      case TOPIC -> create(new TopicAddress(in, name), client.topics()::find, client.topics()::put);
      case GROUP ->
          create(
              new GroupAddress(new TopicAddress(in, topic), name),
              client.groups()::find,
              client.groups()::put);
    }
  }

  private <A> void create(A address, Function<A, Optional<?>> find, BiConsumer<A, JsonObject> put) {
    if (find.apply(address).isEmpty()) {
      put.accept(address, settings);
    }
  }
}
