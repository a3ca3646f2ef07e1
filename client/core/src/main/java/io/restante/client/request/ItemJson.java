package io.restante.client.request;

import io.restante.access.Protection;
import io.restante.client.json.JsonObject;
import io.restante.error.Ranges;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import io.restante.queue.Delivery;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageOrigin;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.Subqueue;
import io.restante.queue.VerifiedSender;
import io.restante.topic.EventDelivery;
import io.restante.topic.EventDetails;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import io.restante.topic.PublishedEvent;
import java.util.List;
import java.util.stream.Stream;

/**
 * The JSON forms of messages, events and envelopes. An item is the content together with the name
 * of its target, as a batch has it.
 */
public final class ItemJson {
  private ItemJson() {}

  public static JsonObject item(OutgoingMessage message) {
    return content(message).with("queue", message.queue().queue());
  }

  public static JsonObject item(OutgoingEvent event) {
    return content(event).with("topic", event.topic().topic());
  }

  public static JsonObject item(Submission envelope) {
    return content(envelope).with("mailbox", envelope.mailbox().mailbox());
  }

  static JsonObject content(OutgoingMessage message) {
    MessageOrigin origin = message.origin();
    return JsonObject.EMPTY
        .with("messageId", message.messageId())
        .withJson("payload", message.payload())
        .with("contentType", message.contentType())
        .with("headers", message.headers())
        .with("orderingKey", message.orderingKey())
        .with("priority", message.subqueue().priorityUnlessPlain())
        .with("fairnessKey", message.subqueue().fairnessKey())
        .with("replaceKey", message.replaceKey())
        .with("notBefore", message.notBefore())
        .with("expiresAt", message.expiresAt())
        .with(
            "origin",
            origin == null ? null : JsonObject.of("id", origin.id()).with("hops", origin.hops()));
  }

  static JsonObject content(OutgoingEvent event) {
    return JsonObject.EMPTY
        .with("eventId", event.eventId())
        .with("type", event.type())
        .with("key", event.key())
        .withJson("payload", event.payload())
        .with("contentType", event.contentType())
        .with("headers", event.headers())
        .with("schemaVersion", event.details().schemaVersion())
        .with("occurredAt", event.details().occurredAt())
        .with("correlationId", event.details().correlationId())
        .with("causationId", event.details().causationId())
        .with("expectedKeyPosition", event.expected().keyPosition())
        .with("expectedGeneration", event.expected().generation());
  }

  static JsonObject content(Submission envelope) {
    return JsonObject.EMPTY
        .with("messageId", envelope.messageId())
        .with("body", envelope.body())
        .with("protocolVersion", envelope.protocolVersion())
        .with("contentType", envelope.contentType())
        .with("ttlSeconds", envelope.ttlSeconds())
        .with("acknowledgeTo", envelope.acknowledgeTo())
        .with("wake", envelope.wake() ? null : false)
        .with("reportTo", envelope.reportTo())
        .with("replaceKey", envelope.replaceKey());
  }

  /** Returns the domain of the items of a request. */
  static String domainOf(Stream<String> domains) {
    List<String> distinct = domains.distinct().toList();
    if (distinct.size() != 1) {
      throw new IllegalArgumentException(
          "A request needs at least one item, and all items must be in the same domain.");
    }
    return distinct.get(0);
  }

  public static EnqueueReceipt enqueueReceipt(JsonObject json) {
    return new EnqueueReceipt(
        json.text("messageId"),
        json.constant("state", MessageState.class),
        json.instant("enqueuedAt"),
        json.flag("duplicate"),
        json.texts("replaced"));
  }

  public static PublishReceipt publishReceipt(JsonObject json) {
    return new PublishReceipt(
        json.text("eventId"),
        json.number("position"),
        json.instant("publishedAt"),
        json.flag("duplicate"));
  }

  public static SubmitReceipt submitReceipt(JsonObject json) {
    return new SubmitReceipt(
        json.text("messageId"),
        json.instant("acceptedAt"),
        json.instant("expiresAt"),
        json.flag("duplicate"),
        json.constant("state", SubmitReceipt.State.class),
        json.text("acknowledger"));
  }

  public static Delivery delivery(JsonObject json) {
    return new Delivery(
        json.text("messageId"),
        json.json("payload"),
        json.textMap("headers"),
        json.text("orderingKey"),
        json.text("token"),
        json.number("fence"),
        json.integer("attempt"),
        json.instant("leaseUntil"),
        json.integer("generation"),
        json.object("redacted", ItemJson::protection),
        json.text("contentType"),
        null,
        Ranges.unchecked(() -> Subqueue.of(json.integer("priority"), json.text("fairnessKey"))),
        verifiedSender(json));
  }

  private static VerifiedSender verifiedSender(JsonObject json) {
    String id = json.text("verifiedSender");
    return id == null ? null : new VerifiedSender(id, json.text("verifiedDevice"));
  }

  public static EventDelivery eventDelivery(JsonObject json) {
    return new EventDelivery(
        event(json),
        json.text("token"),
        json.number("fence"),
        json.integer("attempt"),
        json.instant("leaseUntil"));
  }

  public static PublishedEvent event(JsonObject json) {
    return new PublishedEvent(
        json.number("position"),
        json.number("sequence"),
        json.text("eventId"),
        json.text("type"),
        json.text("key"),
        json.json("payload"),
        json.textMap("headers"),
        details(json),
        json.instant("publishedAt"),
        null,
        json.object("redacted", ItemJson::protection),
        json.text("contentType"),
        null);
  }

  public static PendingEnvelope envelope(JsonObject json) {
    return new PendingEnvelope(
        json.text("sender"),
        json.text("messageId"),
        json.number("sequence"),
        json.constant("kind", EnvelopeKind.class),
        json.instant("acceptedAt"),
        json.instant("expiresAt"),
        json.integer("protocolVersion"),
        json.text("contentType"),
        json.bytes("body"),
        json.flag("outcomeVisible"));
  }

  static Protection protection(JsonObject json) {
    return Ranges.unchecked(() -> new Protection(json.texts("fields"), json.texts("headers")));
  }

  /** Returns the settings that set only the protection of a resource. */
  static JsonObject settings(Protection protection) {
    return JsonObject.of(
        "protected",
        JsonObject.of("fields", protection.fields()).with("headers", protection.headers()));
  }

  private static EventDetails details(JsonObject json) {
    return new EventDetails(
        json.integer("schemaVersion"),
        json.instant("occurredAt"),
        json.text("correlationId"),
        json.text("causationId"));
  }
}
