package io.restante.test.client.messaging.shop;

import io.restante.client.worker.DeadLetterException;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

@ApplicationScoped
public class Billing {
  public record Order(String item, int count) {}

  public record Invoice(String item, int euros) {}

  @Incoming("orders")
  @Outgoing("invoices")
  public Invoice bill(Order order) {
    if (order.count() < 1) {
      throw new DeadLetterException("EMPTY_ORDER");
    }
    return new Invoice(order.item(), 40 * order.count());
  }
}
