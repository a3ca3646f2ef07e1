package io.restante.queue.message;

import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import java.util.ArrayList;
import java.util.List;

/** The deliveries of a receive, and their messages in the same order. */
public record ReceivedPage(DeliveryPage<Delivery> deliveries, List<LeasedMessage> leased) {
  public static final ReceivedPage EMPTY = new ReceivedPage(DeliveryPage.of(List.of()), List.of());

  public List<TimedDelivery> timed() {
    List<TimedDelivery> timed = new ArrayList<>();
    for (LeasedMessage next : leased) {
      timed.add(
          new TimedDelivery(
              deliveries.deliveries().get(timed.size()),
              next.message().sequence(),
              next.message().enqueuedAt(),
              next.message().expiresAt()));
    }
    return timed;
  }
}
