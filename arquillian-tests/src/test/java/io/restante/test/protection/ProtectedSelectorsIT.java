package io.restante.test.protection;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A selector tells a caller nothing about a header that the caller may not read. */
@Tag("slow")
class ProtectedSelectorsIT {
  private static final String RIGHT_GUESS = "secret = '" + Vault.MARKER + "'";

  private final Vault vault = new Vault();

  @Test
  void protectedHeaderIsNullInAQueue() {
    for (String guess :
        List.of(
            RIGHT_GUESS, "NOT (" + RIGHT_GUESS + ")", "secret LIKE 'M%'", "secret IS NOT NULL")) {
      assertThat(RestQueue.deliveries(vault.queue.receive(Map.of("selector", guess)).expect(200)))
          .isEmpty();
    }
    vault
        .queue
        .settle(
            "release", vault.queue.take(Map.of("selector", "secret IS NULL AND kind = 'order'")))
        .expect(200);

    assertThat(vault.queue.as(vault.trusted).take(Map.of("selector", RIGHT_GUESS)).id())
        .isEqualTo("m1");
  }

  @Test
  void cursorForgetsItsMatchesWhenTheGrantIsRevoked() {
    TestPrincipal reader = vault.domain.principalWith("queue:consume", "protected:read");
    RestQueue queue = vault.queue.as(reader);
    Reply page = queue.receive(Map.of("selector", RIGHT_GUESS));
    queue.settle("release", RestQueue.deliveries(page).get(0)).expect(200);

    vault.domain.replaceGrants(reader, vault.domain.grant("queue:consume", "*"));

    assertThat(
            RestQueue.deliveries(
                queue
                    .receive(Map.of("selector", RIGHT_GUESS, "cursor", page.text("cursor")))
                    .expect(200)))
        .isEmpty();
  }

  @Test
  void groupThatSelectsByAProtectedHeaderIsOnlyForReaders() {
    RestGroup group = RestGroup.named(vault.topic, "guess");
    Map<String, ?> settings =
        Map.of("start", "BEGINNING", "filter", Map.of("selector", RIGHT_GUESS));

    Refusals.require(group.put(settings), 403, "FORBIDDEN");
    group.as(vault.trusted).put(settings).expect(201);

    Refusals.require(group.receive(Map.of()), 403, "FORBIDDEN");
    assertThat(group.as(vault.trusted).take().id()).isEqualTo("e2");
  }

  @Test
  void browserNeitherShowsNorSelectsAProtectedHeader() throws JMSException {
    String uri = "amqp://127.0.0.1:" + TestServer.amqpPort();
    try (JMSContext jms =
        new JmsConnectionFactory("test", TestServer.adminToken(), uri).createContext()) {
      Queue queue = jms.createQueue(vault.queue.path());

      assertThat(jms.createBrowser(queue, RIGHT_GUESS).getEnumeration().hasMoreElements())
          .isFalse();
      Message shown =
          (Message) jms.createBrowser(queue, "kind = 'order'").getEnumeration().nextElement();
      assertThat(shown.getStringProperty("secret")).isNull();
      assertThat(shown.getBody(String.class)).isEqualTo(Vault.REDACTED);
    }
  }
}
