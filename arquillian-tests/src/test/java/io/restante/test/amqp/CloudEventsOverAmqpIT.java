package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.topic.RestTopic;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A receiver gets the data of a CloudEvent, and not their form in JSON. */
@Tag("slow")
class CloudEventsOverAmqpIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestTopic topic = RestTopic.in(domain, Map.of());

  @Test
  void imageIsABytesMessageAndTextHasNoQuotes() throws JMSException {
    RestGroup group = RestGroup.of(topic, Map.of());
    try (JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE)) {
      List<JMSConsumer> consumers =
          List.of(
              jms.createConsumer(jms.createTopic(topic.name())),
              jms.createConsumer(jms.createTopic(topic.name() + "/groups/" + group.name())));
      publish("image", "'datacontenttype':'image/png','data_base64':'AP8='");
      publish("text", "'datacontenttype':'text/plain','data':'ö'");
      publish("json", "'data':'a'");

      for (JMSConsumer consumer : consumers) {
        Message image = Jms.next(consumer);
        assertThat(image).isInstanceOf(BytesMessage.class);
        assertThat(image.getBody(byte[].class)).containsExactly(0, -1);
        assertThat(image.getStringProperty("datacontenttype")).isEqualTo("image/png");
        assertThat(Jms.nextText(consumer)).isEqualTo("ö");
        assertThat(Jms.nextText(consumer)).isEqualTo("\"a\"");
      }
    }
  }

  private void publish(String id, String data) {
    String event =
        "{'specversion':'1.0','source':'/s','type':'t','id':'%s',%s}".formatted(id, data);
    topic
        .caller()
        .with("Content-Type", "application/cloudevents+json")
        .post(topic.path() + "/events", event.replace('\'', '"'))
        .expect(201);
  }
}
