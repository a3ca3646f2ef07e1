package io.restante.test.client.request;

import io.restante.client.RestanteClient;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.contract.OwnResources;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.DeadEndpoint;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** A queue, and clients that reach it through a proxy. */
@ExtendWith(OwnResources.class)
@Timeout(120)
abstract class ProxiedCase {
  /** Longer than a test may run, so that no test passes because of it. */
  static final Duration NEVER = Duration.ofMinutes(10);

  private final List<RestanteClient> clients = new ArrayList<>();
  RestQueue stored;
  QueueAddress queue;
  FaultProxy proxy;
  DeadEndpoint refusing;

  @BeforeEach
  void startProxy(RestQueue own) throws IOException {
    stored = own;
    queue = new QueueAddress(own.domain(), own.name());
    proxy = FaultProxy.to(TestServer.baseUri());
    refusing = DeadEndpoint.refusing();
  }

  @AfterEach
  void closeAll() throws IOException {
    clients.forEach(RestanteClient::close);
    proxy.close();
    refusing.close();
  }

  RestanteClient client() {
    return client(builder -> {});
  }

  RestanteClient client(Consumer<RestanteClient.Builder> settings) {
    RestanteClient.Builder builder =
        RestanteClient.builder()
            .endpoint(proxy.uri().toString())
            .token(TestServer::adminToken)
            .timeout(NEVER);
    settings.accept(builder);
    RestanteClient client = builder.build();
    clients.add(client);
    return client;
  }

  OutgoingMessage message() {
    return OutgoingMessage.of(queue, "m1", "1");
  }

  EnqueueReceipt enqueue(RestanteClient client) {
    return client.queues().enqueue(message());
  }
}
