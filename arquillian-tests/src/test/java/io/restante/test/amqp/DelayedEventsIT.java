package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.identifier.JmsNames;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import jakarta.jms.JMSContext;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The queue in which delayed events wait. The tests pause it to decide when the events are
 * published.
 */
@Tag("slow")
class DelayedEventsIT {

  private final TestDomain domain = TestDomain.newDomain();
  private final RestTopic topic = RestTopic.in(domain, Map.of("payloadLimitBytes", 2_000));
  private final TestPrincipal publisher =
      domain.principal(domain.grant("topic:publish", topic.resource()));
  private final RestQueue waiting =
      RestQueue.named(domain.admin(), domain.domain(), JmsNames.DELAYED_EVENTS);

  @BeforeEach
  void pause() {
    publish(topic, 3_600_000, "creates the queue");
    waiting.pause().expect(200);
  }

  @Test
  void topicDecidesAtTheSend() {
    assertThatThrownBy(() -> publish(RestTopic.in(domain, Map.of()), 5_000, "text"))
        .hasMessageContaining("no grant");
    assertThatThrownBy(() -> publish(topic, 5_000, "x".repeat(2_000)))
        .hasMessageContaining("at most");
    assertThat(waiting.counter("storedMessages")).isOne();
  }

  @Test
  void queueWithAnEventIsNotDeleted() {
    domain.admin().delete(waiting.path()).expect(409);
  }

  @Test
  void noGrantOpensTheContentOfTheQueue() {
    waiting.enqueue("forged").expect(403);
    assertThat(waiting.receive(Map.of()).expect(403).text()).contains("Only Restante");
  }

  @Test
  void eventOfASenderThatHasLostItsGrantWaitsForARedrive() {
    publish(topic, 2_000, "text");
    domain.replaceGrants(publisher, domain.grant("topic:read", topic.resource()));
    waiting.resume().expect(200);

    await().until(() -> waiting.counter("deadLetterMessages") == 1);
    assertThat(topic.readAll(10)).isEmpty();
    JsonNode letter = domain.admin().get(waiting.path() + "/dead-letters").json();
    assertThat(letter.findValuesAsText("reason")).containsExactly("FORBIDDEN");

    domain.replaceGrants(publisher, domain.grant("topic:publish", topic.resource()));
    domain
        .admin()
        .post(
            waiting.path() + "/messages/" + letter.findValue("messageId").asText() + "/redrive",
            Map.of(
                "expectedGeneration",
                1,
                "expectedStateVersion",
                letter.findValue("stateVersion").asLong()))
        .expect(200);
    await().until(() -> topic.readAll(10).size() == 1);
  }

  @Test
  void eventsOfSeveralBatchesKeepTheirOrder() {
    String[] texts = IntStream.range(0, 250).mapToObj(i -> "m" + i).toArray(String[]::new);
    publish(topic, 2_000, texts);
    waiting.resume().expect(200);

    await().until(() -> waiting.counter("storedMessages") == 1);
    assertThat(topic.readAll(100))
        .extracting(event -> event.path("payload").asText())
        .containsExactly(texts);
  }

  @Test
  void eventHasTheSameSizeWhileItWaits() {
    long before = waiting.counter("storedBytes");
    publish(topic, 2_000, "text");
    long size = waiting.counter("storedBytes") - before;
    waiting.resume().expect(200);

    await().until(() -> topic.readAll(10).size() == 1);
    assertThat(domain.admin().get(topic.path()).json().path("storedBytes").asLong())
        .isEqualTo(size);
  }

  @Test
  void pausedTopicGetsTheEventLater() {
    publish(topic, 2_000, "text");
    topic.pause().expect(200);
    waiting.resume().expect(200);
    await()
        .until(
            () ->
                domain.admin().get(waiting.path() + "/messages").json().findValue("reason")
                    != null);

    topic.resume().expect(200);

    await().until(() -> topic.readAll(10).size() == 1);
  }

  private void publish(RestTopic target, long delay, String... texts) {
    try (JMSContext jms =
        Jms.factory(Jms.Transport.TCP, domain, publisher.token(), "jms.forceSyncSend=true")
            .createContext(JMSContext.SESSION_TRANSACTED)) {
      for (String text : texts) {
        jms.createProducer().setDeliveryDelay(delay).send(jms.createTopic(target.name()), text);
      }
      jms.commit();
    }
  }
}
