package io.restante.spring.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.RestanteClient;
import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;
import io.restante.client.monitor.ClientListener;
import io.restante.junit.RestanteExtension;
import io.restante.junit.TestDevice;
import io.restante.junit.TestRestante;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JUnit extension and the client, without Spring. */
@Tag("system")
@ExtendWith(RestanteExtension.class)
class ExtensionIT {

  /** Each repetition has the same names and ids. */
  @RepeatedTest(3)
  void aWorkerParksAnOrderThatItCannotHandle(TestRestante restante) {
    QueueAddress orders = restante.queue("orders", JsonObject.of("maxAttempts", 1));
    RestanteClient client = restante.client();
    client.worker(orders).handler(order -> Integer.parseInt(order.payload())).start();

    client.queues().enqueue(OutgoingMessage.of(orders, "order-17", "\"lamp\""));

    JsonObject letter = restante.awaitDeadLetter("orders", "order-17");
    assertThat(letter.text("reason")).isEqualTo("NumberFormatException");
  }

  @RepeatedTest(2)
  void eachTestHasAnEmptyDomain(TestRestante restante) {
    assertThat(restante.client().topics().list(restante.domain())).isEmpty();
    TopicAddress sales = restante.topic("sales");
    for (String id : List.of("e1", "e2")) {
      restante.client().topics().publish(OutgoingEvent.of(sales, id, "sold", null, "1"));
    }

    assertThat(restante.awaitEvent("sales").eventId()).isEqualTo("e1");
    assertThat(restante.awaitEvent("sales").eventId()).isEqualTo("e2");
  }

  @RepeatedTest(2)
  void aDeviceSubmitsWithItsOwnToken(TestRestante restante) {
    MailboxAddress reports = restante.mailbox("reports");
    TestDevice driver =
        restante.device("driver-17", JsonObject.of("maxPendingCount", 5), "reports");
    var mailboxes = driver.client().mailboxes();

    mailboxes.submit(Submission.of(reports, "r1", new byte[] {1}));
    mailboxes.submit(Submission.of(reports, "r2", new byte[] {2}));

    assertThat(restante.awaitEnvelope("reports").sender()).isEqualTo(driver.principalId());
    assertThat(restante.awaitEnvelope("reports").messageId()).isEqualTo("r2");
    assertThatThrownBy(() -> mailboxes.submit(Submission.of(driver.mailbox(), "r3", new byte[1])))
        .hasMessageContaining("mailbox:submit");
  }

  @Test
  void aTestCannotChangeTheServerOfOthers(TestRestante restante) {
    assertThatThrownBy(() -> restante.deploy(Path.of("shop.war")))
        .hasMessageContaining("@RestanteArchiveTest");
    assertThatThrownBy(() -> restante.cli("reload")).hasMessageContaining("@RestanteArchiveTest");
  }

  @Test
  void aWaitThatEndsShowsTheLastState(TestRestante restante) {
    restante.client().queues().enqueue(OutgoingMessage.of(restante.queue("orders"), "m", "1"));

    assertThatThrownBy(() -> restante.timeout(Duration.ZERO).awaitAcknowledged("orders", "m"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("ACKED", "READY");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/v1", "/restante", "/restante/v2", "/restante/v1/v1"})
  void aWrongPathIsReportedAtOnce(String path, TestRestante restante) {
    List<String> retries = new CopyOnWriteArrayList<>();
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(restante.endpoint().replace("/restante/v1", path))
            .token(restante::token)
            .listener(
                new ClientListener() {
                  @Override
                  public void requestRetried(String route, RestanteClientException failure) {
                    retries.add(failure.getMessage());
                  }
                })
            .timeout(Duration.ofSeconds(5))
            .build()) {
      assertThatThrownBy(
              () -> client.queues().enqueue(OutgoingMessage.of(restante.queue("orders"), "m", "1")))
          .hasMessageContaining("ends in /restante/v1");
    }
    assertThat(retries).isEmpty();
  }

  /** The class path is what Maven gives an application that has only the client. */
  @Test
  void aCatchCompilesWithoutWarnings(@TempDir Path directory) throws IOException {
    String jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(jar -> jar.matches(".*/(restante-client|restante-api|jakarta.ejb-api)-[^/]*"))
            .collect(Collectors.joining(File.pathSeparator));
    Path source =
        Files.writeString(
            directory.resolve("A.java"),
            """
            class A {
              Object send(io.restante.client.RestanteClient client) {
                try {
                  return client.queues().put(io.restante.queue.QueueAddress.of("orders"));
                } catch (io.restante.error.ValidationFailedException invalid) {
                  return invalid.field();
                }
              }
            }""");

    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-Xlint:all", "-Werror", "-cp", jars, source.toString()))
        .isZero();
  }
}
