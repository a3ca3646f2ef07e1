package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A consumer over REST gets the properties that a send over REST could not have. */
@Tag("slow")
class PropertiesOverRestIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final Map<String, String> properties = manyProperties();

  @Test
  void deliveryAndInspectionHaveAllProperties() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    send(jms -> jms.createQueue(queue.name()));

    JsonNode delivery = queue.receive().expect(200).json();

    assertThat(headers(delivery)).containsAllEntriesOf(properties);
    assertThat(headers(queue.payload(delivery.findPath("messageId").asText()).expect(200).json()))
        .containsAllEntriesOf(properties);
  }

  @Test
  void readerGetsAllPropertiesAndAGroupFiltersByALongOne() {
    RestTopic topic = RestTopic.in(domain, Map.of("filterHeaders", List.of("trace")));
    RestGroup group =
        RestGroup.of(topic, Map.of("filter", Map.of("headers", Map.of("trace", List.of("x*")))));

    send(jms -> jms.createTopic(topic.name()));

    assertThat(headers(topic.read(1).expect(200).json())).containsAllEntriesOf(properties);
    assertThat(group.consume(10)).hasSize(1);
  }

  private void send(Function<JMSContext, Destination> target) {
    try (JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE)) {
      JMSProducer producer = jms.createProducer();
      properties.forEach(producer::setProperty);
      producer.send(target.apply(jms), "text");
    }
  }

  private static Map<String, String> manyProperties() {
    Map<String, String> all = new HashMap<>(Map.of("trace", "x".repeat(2_000), "in$", "9.50"));
    for (int i = 0; i < 40; i++) {
      all.put("p" + i, "value " + i);
    }
    return all;
  }

  private static Map<String, String> headers(JsonNode response) {
    Map<String, String> headers = new HashMap<>();
    response
        .findPath("headers")
        .properties()
        .forEach(header -> headers.put(header.getKey(), header.getValue().asText()));
    return headers;
  }
}
