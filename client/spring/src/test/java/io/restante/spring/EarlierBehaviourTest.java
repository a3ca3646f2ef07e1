package io.restante.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.queue.QueueAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The properties that give a program the requests of the starter of 4842a87. */
class EarlierBehaviourTest {
  private static final byte[] BYTES = {1, 2, 3};
  private static final String AS_JSON = "restante.template.bytes-as-json=true";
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
  void bytesAsJsonAreAStringWithoutAContentTypeWhoseJsonAListenerGets() throws Exception {
    assertThat(bytesOfTheListener(application.withPropertyValues(AS_JSON)))
        .isEqualTo("\"AQID\"".getBytes(UTF_8));

    assertIsJson(server.awaitItem("messages"));
  }

  @Test
  void bytesAsJsonApplyToEventsAndToTheOutbox(@TempDir Path directory) {
    application
        .withPropertyValues(AS_JSON)
        .withBean(
            DataSource.class,
            () -> new DriverManagerDataSource("jdbc:sqlite:" + directory.resolve("outbox.db")))
        .run(
            context -> {
              assertThat(context).hasSingleBean(OutboxSender.class);
              context.getBean(RestanteTemplate.class).publish("sales", "m", "sold", BYTES);

              assertIsJson(server.awaitItem("events"));
            });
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

  private static void assertIsJson(JsonObject item) {
    assertThat(item.json("payload")).isEqualTo("\"AQID\"");
    assertThat(item.names()).doesNotContain("contentType");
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
