package io.restante.spring.shop;

import io.restante.spring.RestanteHandler;
import io.restante.spring.RestanteListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

@Component
@RestanteListener(queue = "billing")
public class Billing {
  final List<String> entries = new CopyOnWriteArrayList<>();

  public record Refund(String orderId) {}

  @RestanteHandler("order.placed")
  public void charge(Order order) {
    entries.add("charged " + order.id());
  }

  @RestanteHandler
  public void refund(Refund refund) {
    entries.add("refunded " + refund.orderId());
  }
}
