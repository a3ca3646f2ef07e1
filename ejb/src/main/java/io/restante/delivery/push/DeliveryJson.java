package io.restante.delivery.push;

import io.restante.queue.Delivery;
import io.restante.topic.EventDelivery;

/** The JSON of deliveries. The web application has it, so that a call has the form of a receive. */
public interface DeliveryJson {
  byte[] write(Delivery delivery);

  byte[] write(EventDelivery delivery);
}
