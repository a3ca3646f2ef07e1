package io.restante.test.amqp.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.amqp.protocols.Protocol.Body;
import io.restante.test.amqp.protocols.Protocol.Outcome;
import io.restante.test.amqp.protocols.Protocol.Received;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of queues that hold for each protocol. */
@Tag("slow")
class QueueProtocolsIT {
  private static final String APPLICATION = "queue-beans";
  private static final Body ORDER = new Body(null, "{\"item\":\"lamp\"}", Map.of());
  private static final List<Body> BODIES =
      List.of(
          ORDER,
          new Body(null, "\"a JSON string\"", Map.of("region", "eu", "amqp.subject", "order")),
          new Body("text/plain", "", Map.of()),
          new Body("text/xml", "<größe a=\"\\\">\n😀</größe>", Map.of("amqp.subject", "order")),
          new Body("application/pdf", "00ff80fe", Map.of("region", "eu")));

  private final TestDomain domain = TestDomain.newDomain();

  enum Kind {
    REST,
    SESSION_BEAN,
    AMQP
  }

  @BeforeAll
  static void deploy() {
    TestServer.management()
        .deploy(
            ShrinkWrap.create(WebArchive.class, APPLICATION + ".war")
                .addClass(BeanServlet.class)
                .addAsWebInfResource(
                    InsideServer.dependencies(), "jboss-deployment-structure.xml"));
  }

  @AfterAll
  static void undeploy() {
    for (String step : List.of("undeploy", "remove")) {
      TestServer.management()
          .execute(Management.operation(step, "deployment", APPLICATION + ".war"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void eachKindOfBodyIsReadByEachProtocol(Kind sending) throws Exception {
    RestQueue queue = RestQueue.in(domain, Map.of());
    for (Kind receiving : Kind.values()) {
      try (Protocol sender = open(sending);
          Protocol receiver = open(receiving)) {
        for (Body body : BODIES) {
          String id = TestDomain.unique("m");
          assertThat(sender.send(queue, id, null, body)).isEqualTo("STORED");
          assertThat(receiver.receive(queue))
              .as("read by %s", receiving)
              .hasValue(new Received(id, 1, body));
          receiver.settle(queue, Outcome.ACK);
        }
      }
    }
    assertThat(queue.counter("storedMessages")).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void repeatedMessageIsStoredOnceAndOthersAreRefusedIfTheyDoNotFit(Kind kind) throws Exception {
    RestQueue queue =
        RestQueue.in(domain, Map.of("maxStoredMessages", 1, "payloadLimitBytes", 200));
    try (Protocol protocol = open(kind)) {
      assertThat(
              protocol.send(
                  queue, "large", null, new Body("text/plain", "x".repeat(201), Map.of())))
          .isIn("VALIDATION_FAILED", "REJECTED");
      assertThat(
              List.of(
                  protocol.send(queue, "m1", null, ORDER), protocol.send(queue, "m1", null, ORDER)))
          .containsOnly("STORED");
      assertThat(protocol.send(queue, "m1", null, BODIES.get(2))).isIn("CONFLICT", "REJECTED");
      assertThat(protocol.send(queue, "m2", null, ORDER)).isIn("RESOURCE_EXHAUSTED", "REJECTED");
    }
    assertThat(queue.drain()).containsExactly("m1");
  }

  @ParameterizedTest
  @EnumSource
  void nackCountsAnAttemptAndAReleaseDoesNot(Kind kind) throws Exception {
    RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 2, "retryBaseMillis", 60_000));
    queue.enqueueAll(List.of("m1", "m2"));
    List<String> seen = new ArrayList<>();
    try (Protocol protocol = open(kind)) {
      for (Outcome outcome : List.of(Outcome.PARK, Outcome.RELEASE, Outcome.NACK, Outcome.NACK)) {
        Received received = protocol.receive(queue).orElseThrow();
        seen.add(received.messageId() + " " + received.attempt());
        protocol.settle(queue, outcome);
        if (outcome == Outcome.NACK) {
          assertThat(protocol.receive(queue)).isEmpty();
          TestServer.advanceClock(Duration.ofSeconds(61));
        }
      }
    } finally {
      TestServer.resetClock();
    }
    assertThat(seen).containsExactly("m1 1", "m2 1", "m2 1", "m2 2");
    assertThat(queue.counter("deadLetterMessages")).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void keyHasOneMessageInWork(Kind kind) throws Exception {
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    try (Protocol protocol = open(kind)) {
      assertThat(protocol.send(queue, "no-key", null, ORDER)).isIn("VALIDATION_FAILED", "REJECTED");
      protocol.send(queue, "m1", "k", ORDER);
      protocol.send(queue, "m2", "k", ORDER);

      assertThat(protocol.receive(queue).orElseThrow().messageId()).isEqualTo("m1");
      assertThat(protocol.receive(queue)).isEmpty();
      protocol.settle(queue, Outcome.ACK);
      assertThat(protocol.receive(queue).orElseThrow().messageId()).isEqualTo("m2");
    }
  }

  private Protocol open(Kind kind) throws Exception {
    return switch (kind) {
      case REST -> new OverHttp(domain.admin());
      case SESSION_BEAN ->
          new OverHttp(
              RestClient.at(TestServer.rootUri().resolve("/" + APPLICATION))
                  .withToken(domain.principalWith("admin").id()));
      case AMQP -> new OverAmqp();
    };
  }
}
