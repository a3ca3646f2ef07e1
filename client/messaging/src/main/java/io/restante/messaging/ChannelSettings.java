package io.restante.messaging;

import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/** The attributes of one channel. The README lists them. */
record ChannelSettings(Config config) {
  enum Kind {
    QUEUE,
    TOPIC,
    MAILBOX
  }

  String name() {
    return config.getValue(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, String.class);
  }

  Kind kind() {
    List<Kind> named =
        Stream.of(Kind.values())
            .filter(kind -> text(kind.name().toLowerCase(Locale.ROOT)).isPresent())
            .toList();
    if (named.size() != 1) {
      throw invalid("needs exactly one of the attributes queue, topic and mailbox.");
    }
    return named.get(0);
  }

  QueueAddress queue() {
    return new QueueAddress(domain(), required("queue"));
  }

  TopicAddress topic() {
    return new TopicAddress(domain(), required("topic"));
  }

  GroupAddress group() {
    return new GroupAddress(topic(), required("group"));
  }

  MailboxAddress mailbox() {
    return new MailboxAddress(domain(), required("mailbox"));
  }

  /** Returns the resource of an incoming channel, with its domain. */
  String source() {
    return domain()
        + '/'
        + switch (kind()) {
          case QUEUE -> queue().resource();
          case TOPIC -> group().resource();
          case MAILBOX -> mailbox().resource();
        };
  }

  String eventType() {
    return text("event-type").orElseGet(this::name);
  }

  boolean usesOutbox() {
    return config.getOptionalValue("outbox", Boolean.class).orElse(false);
  }

  boolean omitsNackDetail() {
    return !config.getOptionalValue("nack-detail", Boolean.class).orElse(true);
  }

  Optional<Integer> concurrency() {
    // SmallRye has an attribute "concurrency" of its own, which makes copies of the channel.
    return config.getOptionalValue("max-in-flight", Integer.class);
  }

  Optional<Duration> duration(String attribute) {
    return config.getOptionalValue(attribute, Duration.class);
  }

  Class<?> payloadType() {
    Class<?> plain = kind() == Kind.MAILBOX ? byte[].class : String.class;
    return text("payload-type").isPresent() ? config.getValue("payload-type", Class.class) : plain;
  }

  IllegalArgumentException invalid(String problem) {
    return new IllegalArgumentException("The channel " + name() + " " + problem);
  }

  private String domain() {
    return text("domain").orElse(Identifiers.MAIN_DOMAIN);
  }

  private String required(String attribute) {
    return text(attribute).orElseThrow(() -> invalid("needs the attribute " + attribute + "."));
  }

  private Optional<String> text(String attribute) {
    return config.getOptionalValue(attribute, String.class);
  }
}
