package io.restante.engine.outbox;

import io.restante.engine.body.MessageBody;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.TreeMap;

/**
 * A reference to a dead letter, which administrators see in the queue {@code restante.dlq.<kind>}.
 * It is a message with properties and without content. The dead letter itself stays in the
 * database. Moving the reference to {@code restante.redrive} redrives the dead letter. Deleting the
 * reference has no effect on it.
 *
 * @param kind the kind of the dead letter, and the end of the queue's name
 * @param domain null if there is none, or if the resource was deleted
 * @param resource the resource, as the audit names it; null if it was deleted
 * @param messageId null if there is none
 * @param id the id of the dead letter within its kind
 * @param generation how often the dead letter was redriven before. A reference of another
 *     generation has no effect
 * @param reason the code of the last failure
 * @param attempts the number of failed attempts
 * @param firstSeen when the event was stored, or the message was first received
 */
public record DeadLetterReference(
    String kind,
    String domain,
    String resource,
    String messageId,
    long id,
    int generation,
    String reason,
    int attempts,
    Instant firstSeen) {

  private static final String KIND = "kind";
  private static final String DOMAIN = "domain";
  private static final String RESOURCE = "resource";
  private static final String MESSAGE_ID = "messageId";
  private static final String ID = "id";
  private static final String GENERATION = "generation";
  private static final String REASON = "reason";
  private static final String ATTEMPTS = "attempts";
  private static final String FIRST_SEEN = "firstSeen";

  /**
   * Returns the outbox event that publishes the reference. The transaction that makes the dead
   * letter must store it.
   */
  public OutboxIntent intent(Instant now) {
    String detail = MessageBody.headersAsJson(properties());
    return OutboxIntent.of(OutboxEventType.DEAD_LETTER, kind, id, detail, now);
  }

  /** Returns the properties of the message by name. Leaves out null values. */
  public Map<String, String> properties() {
    Map<String, String> properties = new TreeMap<>();
    properties.put(KIND, kind);
    properties.put(DOMAIN, domain);
    properties.put(RESOURCE, resource);
    properties.put(MESSAGE_ID, messageId);
    properties.put(ID, Long.toString(id));
    properties.put(GENERATION, Integer.toString(generation));
    properties.put(REASON, reason);
    properties.put(ATTEMPTS, Integer.toString(attempts));
    properties.put(FIRST_SEEN, firstSeen.toString());
    properties.values().removeIf(value -> value == null);
    return properties;
  }

  /**
   * Returns the reference with these properties.
   *
   * @throws IllegalArgumentException if a property is missing or malformed
   */
  static DeadLetterReference of(Map<String, String> properties) {
    try {
      return new DeadLetterReference(
          required(properties, KIND),
          properties.get(DOMAIN),
          properties.get(RESOURCE),
          properties.get(MESSAGE_ID),
          Long.parseLong(required(properties, ID)),
          Integer.parseInt(required(properties, GENERATION)),
          required(properties, REASON),
          Integer.parseInt(required(properties, ATTEMPTS)),
          Instant.parse(required(properties, FIRST_SEEN)));
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("The property " + FIRST_SEEN + " is not a time.", e);
    }
  }

  /** Returns the reference that an event publishes. */
  static DeadLetterReference of(DueOutboxEvent event) {
    return ofJson(event.detail());
  }

  /** Returns the line for the log. An id of the inbox may have any characters. */
  String sentence() {
    if (resource != null && resource.startsWith("mailboxes/")) {
      // The name of a mailbox is personal.
      return "A new dead letter of a mailbox in the domain %s has the id %d, the reason %s and %d failed attempts. To find it, run: restantectl list outbox"
          .formatted(domain, id, reason, attempts);
    }
    return "A new dead letter in %s/%s has the id %s, the reason %s and %d failed attempts."
        .formatted(domain, resource, messageId == null ? id : messageId, reason, attempts)
        .replaceAll("[^ -~]", "?");
  }

  static DeadLetterReference ofJson(String json) {
    return of(MessageBody.headersOf(json));
  }

  private static String required(Map<String, String> properties, String name) {
    String value = properties.get(name);
    if (value == null) {
      throw new IllegalArgumentException("The property " + name + " is missing.");
    }
    return value;
  }
}
