package io.restante.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.queue.QueueAddress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The detail of a nack, with and without {@code restante.nack-detail}. */
class NackDetailTest {
  private static final byte[] BYTES = {1, 2, 3};
  private static final String NO_DETAIL = "restante.nack-detail=false";

  private EchoServer server;
  private ApplicationContextRunner application;

  @BeforeEach
  void start() throws IOException {
    server = new EchoServer();
    application =
        AutoConfigurationTest.application()
            .withPropertyValues("restante.endpoint=" + server.url(), "restante.token=secret");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void byDefaultBytesHaveAContentTypeAndANackHasADetail() throws Exception {
    assertThat(bytesOfTheListener(application)).isEqualTo(BYTES);

    assertThat(server.awaitItem("messages").text("contentType"))
        .isEqualTo("application/octet-stream");
    assertThat(server.awaitItem("nack").text("detail")).isEqualTo("java.io.IOException: Secret");
  }

  @Test
  void listenersSendNoDetailAlsoWithAClientOfTheApplication() throws Exception {
    bytesOfTheListener(
        application
            .withPropertyValues(NO_DETAIL)
            .withBean(
                RestanteClient.class,
                RestanteClient.builder().endpoint(server.url()).token(() -> "own")::build));

    assertHasOnlyAReason(server.awaitItem("nack"));
  }

  @Test
  void workersOfTheStartersClientSendNoDetail() {
    application
        .withPropertyValues(NO_DETAIL)
        .run(
            context -> {
              context.getBean(RestanteTemplate.class).enqueue("orders", "m", 1);
              context
                  .getBean(RestanteClient.class)
                  .worker(new QueueAddress("main", "orders"))
                  .handler(
                      message -> {
                        throw new IOException("Secret");
                      })
                  .start();

              assertHasOnlyAReason(server.awaitItem("nack"));
            });
  }

  /** Sends the bytes to a listener that fails, and waits for its nack. */
  private byte[] bytesOfTheListener(ApplicationContextRunner runner) throws Exception {
    Failing listener = new Failing();
    runner
        .withBean(Failing.class, () -> listener)
        .run(
            context -> {
              context.getBean(RestanteTemplate.class).enqueue("orders", "m", BYTES);
              server.awaitItem("nack");
            });
    return listener.received.get(1, TimeUnit.MINUTES);
  }

  private static void assertHasOnlyAReason(JsonObject nack) {
    assertThat(nack.text("reason")).isEqualTo("IOException");
    assertThat(nack.names()).doesNotContain("detail");
  }

  static class Failing {
    final CompletableFuture<byte[]> received = new CompletableFuture<>();

    @RestanteListener(queue = "orders", batchSize = "10")
    void handle(List<byte[]> payloads) throws IOException {
      received.complete(payloads.get(0));
      throw new IOException("Secret");
    }
  }
}
