package io.restante.test.compatibility.java;

import io.restante.client.RestanteClient;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** A program that uses only what the client of the last release has. */
public final class ClientProgram implements UnaryOperator<List<String>> {
  /** Takes the endpoint, the token and the domain. Returns what the program has seen. */
  @Override
  public List<String> apply(List<String> arguments) {
    String domain = arguments.get(2);
    QueueAddress queue = new QueueAddress(domain, "orders");
    GroupAddress group = new GroupAddress(new TopicAddress(domain, "news"), "billing");
    try (RestanteClient client =
        RestanteClient.builder().endpoint(arguments.get(0)).token(() -> arguments.get(1)).build()) {
      long delay = client.queues().list(domain).iterator().next().policy().retryBaseMillis();
      long topics = client.topics().list(domain).stream().count();
      client.groups().pause(group);
      client.queues().enqueue(OutgoingMessage.of(queue, "m", "17"));
      Delivery message =
          client.queues().receive(queue, ReceiveRequest.of(1), Duration.ofSeconds(20)).get(0);
      client.queues().settle(queue, Settlement.ACK, DeliverySettlement.of(message.token()));
      return List.of("delay " + delay, "topics " + topics, "payload " + message.payload());
    }
  }
}
