package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Steps;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Last values and replace keys of JMS messages. */
@Tag("slow")
@ExtendWith(OwnResources.class)
record LastValuesIT(TestDomain domain, RestQueue queue) {
  private static final String NAME = "_AMQ_LVQ_NAME";
  private static final String KEY = "restanteReplaceKey";

  @Test
  void delayedMessageNeitherReplacesNorIsReplacedBeforeItIsDue() {
    queue.put(Map.of("lastValue", true, "maxReplaceDelaySeconds", 1)).expect(200);
    send(NAME, "now", 0);
    send(NAME, "in an hour", 1);
    send(NAME, "in two hours", 2);
    assertThat(texts()).containsExactly("now");
    send(NAME, "now again", 0);
    assertThat(texts()).containsExactly("now again");
    assertThat(Steps.faults(queue)).isEmpty();

    TestServer.advanceClock(Duration.ofMinutes(61));
    assertThat(texts()).containsExactly("in an hour");
    TestServer.advanceClock(Duration.ofMinutes(61));
    assertThat(texts()).containsExactly("in two hours");
  }

  @Test
  void messageThatIsDueLastIsTheValue() {
    queue.put(Map.of("lastValue", true)).expect(200);
    send(NAME, "in two hours", 2);
    send(NAME, "in an hour", 1);
    send(NAME, "now", 0);

    TestServer.advanceClock(Duration.ofHours(3));

    RestQueue.Given value = queue.take();
    assertThat(value.payload().asText()).isEqualTo("in two hours");
    queue.result("release", value);
    assertThat(Steps.faults(queue)).isEmpty();
    send(NAME, "newest", 0);
    assertThat(texts()).containsExactly("newest");
  }

  @Test
  void lateTimerDoesNotReplaceANewerValue() {
    queue.put(Map.of("lastValue", true)).expect(200);
    send(NAME, "delayed", 1);
    String postpone =
        "UPDATE queue_counter c JOIN queue q ON q.id = c.queue_id SET c.first_timer = c.first_timer + INTERVAL ? DAY WHERE q.name = ?";
    Rows.change(postpone, 1, queue.name());
    TestServer.advanceClock(Duration.ofHours(2));
    send(NAME, "newer", 0);
    assertThat(queue.counter("storedMessages")).isEqualTo(2);

    Rows.change(postpone, -1, queue.name());

    assertThat(texts()).containsExactly("newer");
    assertThat(queue.counter("storedMessages")).isZero();
    assertThat(Steps.faults(queue)).isEmpty();
  }

  @Test
  void replaceKeyKeepsItsDebounce() {
    queue.put(Map.of("lastValue", true)).expect(200);
    send(KEY, "now", 0);
    send(KEY, "delayed", 1);

    assertThat(texts()).isEmpty();
  }

  @Test
  void receivedKeyReplacesNothingButAnotherKeyDoes(RestQueue asItIs, RestQueue withOtherKey)
      throws JMSException {
    try (JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE)) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(queue.name()));
      for (String text : List.of("1", "2", "3")) {
        send(KEY, text, 0);
        Message received = Jms.next(consumer);
        assertThat(received.getStringProperty(KEY)).isEqualTo("lamp");
        jms.createProducer().send(jms.createQueue(asItIs.name()), received);
        received.clearProperties();
        received.setStringProperty(KEY, "light");
        jms.createProducer().send(jms.createQueue(withOtherKey.name()), received);
      }
    }

    assertThat(asItIs.drain()).hasSize(3);
    assertThat(withOtherKey.drain()).hasSize(1);
  }

  /** The delay counts from the server's clock, which other tests have moved. */
  private void send(String property, String text, int delayHours) {
    Instant due = TestServer.now().plus(Duration.ofHours(delayHours));
    try (JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE)) {
      jms.createProducer()
          .setProperty(property, "lamp")
          .setDeliveryDelay(delayHours == 0 ? 0 : Duration.between(Instant.now(), due).toMillis())
          .send(jms.createQueue(queue.name()), text);
    }
  }

  private List<String> texts() {
    List<RestQueue.Given> all = RestQueue.deliveries(queue.receive(Map.of("maxMessages", 10)));
    all.forEach(delivery -> queue.result("ack", delivery));
    return all.stream().map(delivery -> delivery.payload().asText()).toList();
  }
}
