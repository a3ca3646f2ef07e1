package io.restante.test.client.example;

import io.restante.client.RestanteClient;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import java.io.IOException;
import java.util.UUID;

public final class FirstSteps {
  public static void main(String[] args) throws IOException {
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(System.getenv("RESTANTE_URL"))
            .token(() -> System.getenv("RESTANTE_TOKEN"))
            .build()) {
      QueueAddress queue = QueueAddress.of("first-steps"); // in the domain "main"
      client.queues().put(queue);
      String id = UUID.randomUUID().toString();
      client.queues().enqueue(OutgoingMessage.of(queue, id, "{\"item\":\"lamp\"}"));
      client.worker(queue).handler(message -> System.out.println(message.payload())).start();
      System.in.read(); // Enter closes the client and its worker
    }
  }
}
