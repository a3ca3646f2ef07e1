package io.restante.push;

import io.restante.queue.Delivery;
import io.restante.topic.EventDelivery;
import io.restante.topic.PublishedEvent;
import java.util.Map;
import java.util.function.Function;

/**
 * A leased message or event.
 *
 * @param id the id that its producer gave it
 * @param json writes the delivery as the REST API does
 */
record PushedMessage(
    String id,
    String token,
    String payload,
    String contentType,
    Map<String, String> headers,
    Function<DeliveryJson, byte[]> json) {

  static PushedMessage of(Delivery delivery) {
    return new PushedMessage(
        delivery.messageId(),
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
