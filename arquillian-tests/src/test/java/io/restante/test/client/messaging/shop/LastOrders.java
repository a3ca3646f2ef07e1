package io.restante.test.client.messaging.shop;

import io.restante.client.RestanteClient;
import io.restante.client.worker.ReceivedMessage;
import io.restante.messaging.RestanteConnector;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/** A handler that runs until the shutdown has stopped all other channels. */
@ApplicationScoped
public class LastOrders {
  private static final QueueAddress SHIPPING = QueueAddress.of("shipping");
  private static final List<String> OTHERS =
      List.of("orders", "placements", "news", "letters", "parcels", "health", "late");

  @Inject RestanteClient client;

  @Inject
  @Connector("restante")
  RestanteConnector connector;

  @Incoming("last")
  @Outgoing("shipped")
  public OutgoingMessage ship(ReceivedMessage order) {
    client.queues().enqueue(OutgoingMessage.of(SHIPPING, "begun-" + order.messageId(), "1"));
    long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    while (!connector.failingChannels().containsAll(OTHERS) && System.nanoTime() < end) {
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    return OutgoingMessage.of(SHIPPING, order.messageId(), order.payload());
  }
}
