package io.restante.web.admin;

import io.restante.engine.resource.NameRange;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.administration.MailboxPattern;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The resources to check.
 *
 * @param domain a domain. If it is absent or {@code *}, all domains are checked
 * @param mailboxPattern the name of a mailbox, or a prefix followed by {@code *}. If all patterns
 *     are absent, all mailboxes are checked
 * @param queuePattern the same for queues
 * @param topicPattern the same for topics
 * @param groupPattern the same for the groups of topics: the names are those of topics
 * @param collectionPattern the same for collections
 * @param cursor {@code nextCursor} of the previous response
 */
public record CheckRequest(
    String domain,
    String mailboxPattern,
    String queuePattern,
    String topicPattern,
    String groupPattern,
    String collectionPattern,
    String cursor) {
  public CheckRequest {
    requireAtMostOne(
        List.of(
            "mailboxPattern", "queuePattern", "topicPattern", "groupPattern", "collectionPattern"),
        mailboxPattern,
        queuePattern,
        topicPattern,
        groupPattern,
        collectionPattern);
  }

  String domainOrAll() {
    return "*".equals(domain) ? null : domain;
  }

  ResourceKind kind() {
    return groupPattern == null
        ? kindOf(queuePattern, topicPattern, collectionPattern)
        : ResourceKind.GROUP;
  }

  MailboxPattern pattern() {
    String pattern =
        Stream.of(mailboxPattern, queuePattern, topicPattern, groupPattern, collectionPattern)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse("*");
    try {
      return new MailboxPattern(pattern);
    } catch (ValidationFailedException e) {
      throw new ValidationFailedException(
          kind().label() + "Pattern",
          "must be the name of a %s, or a prefix followed by *".formatted(kind().label()));
    }
  }

  NameRange names() {
    return NameRange.of(pattern().text());
  }

  /** Returns the list to which the cursors of this check belong. */
  String resource() {
    return "admin/check/"
        + (domainOrAll() == null ? "*" : domain)
        + "/"
        + kind().path(pattern().text());
  }

  private static ResourceKind kindOf(String queue, String topic, String collection) {
    if (collection != null) {
      return ResourceKind.COLLECTION;
    }
    if (topic != null) {
      return ResourceKind.TOPIC;
    }
    return queue == null ? ResourceKind.MAILBOX : ResourceKind.QUEUE;
  }

  private static void requireAtMostOne(List<String> fields, String... values) {
    List<String> present =
        IntStream.range(0, values.length)
            .filter(i -> values[i] != null)
            .mapToObj(fields::get)
            .toList();
    if (present.size() > 1) {
      throw new ValidationFailedException(
          present.get(1), "must be absent if the request has " + present.get(0));
    }
  }

  /**
   * The resource to repair.
   *
   * @param group repairs this group of the topic instead of the topic
   */
  @Schema(name = "RepairRequest")
  public record Repair(
      String domain, String mailbox, String queue, String topic, String group, String collection) {
    public Repair {
      requireAtMostOne(
          List.of("mailbox", "queue", "topic", "collection"), mailbox, queue, topic, collection);
      if (group != null && topic == null) {
        throw new ValidationFailedException("group", "needs the topic");
      }
    }

    /** Returns the name of the resource, as a check shows it. */
    String name() {
      return switch (kind()) {
        case MAILBOX -> mailbox;
        case QUEUE -> queue;
        case TOPIC -> topic;
        case COLLECTION -> collection;
        case SAGA, SCHEDULE -> throw new IllegalStateException("This kind has no counters.");
        case GROUP -> topic + "/groups/" + group;
      };
    }

    ResourceKind kind() {
      return group == null ? kindOf(queue, topic, collection) : ResourceKind.GROUP;
    }
  }
}
