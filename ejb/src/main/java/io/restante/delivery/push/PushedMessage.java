package io.restante.delivery.push;

import io.restante.queue.Delivery;
import io.restante.queue.message.TimedDelivery;
import io.restante.topic.EventDelivery;
import io.restante.topic.PublishedEvent;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;

/**
 * A leased message or event.
 *
 * @param id the id that its producer gave it
 * @param number its sequence in the queue, or its position in the topic
 * @param type the type of an event, or the header {@code type} or the subject of a message; or null
 * @param json writes the delivery as the REST API does
 */
record PushedMessage(
    String id,
    long number,
    Instant storedAt,
    String type,
    int attempt,
    String token,
    String payload,
    String contentType,
    Map<String, String> headers,
    Function<DeliveryJson, byte[]> json) {

  static PushedMessage of(TimedDelivery timed) {
    Delivery delivery = timed.delivery();
    return new PushedMessage(
        delivery.messageId(),
        timed.sequence(),
        timed.enqueuedAt(),
        delivery.headers().getOrDefault("type", delivery.headers().get("amqp.subject")),
        delivery.attempt(),
        delivery.token(),
        delivery.payload(),
        delivery.contentType(),
        delivery.headers(),
        json -> json.write(delivery));
  }

  static PushedMessage of(EventDelivery delivery) {
    PublishedEvent event = delivery.event();
    return new PushedMessage(
        event.eventId(),
        event.position(),
        event.publishedAt(),
        event.type(),
        delivery.attempt(),
        delivery.token(),
        event.payload(),
        event.contentType(),
        event.headers(),
        json -> json.write(delivery));
  }

  /** Returns neither the token nor the content. */
  @Override
  public String toString() {
    return "a pushed message";
  }
}
