package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The queues and groups that JMS creates keep the order of each {@code JMSXGroupID}. */
@Tag("slow")
@ExtendWith(ArquillianExtension.class)
class GroupOrderOfJmsIT {
  private static final Map<String, ?> STRICT = Map.of("ordering", "STRICT_PER_KEY");

  private final String name = TestDomain.unique("jms");
  private final String queue = "/domains/main/queues/" + name;

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private ConnectionFactory factory;

  @Deployment
  static WebArchive deployment() {
    return Inside.archive(GroupOrderOfJmsIT.class);
  }

  @Test
  void onlyTheSecondMessageOfAGroupWaitsInANewQueue() {
    try (JMSContext jms = factory.createContext()) {
      sendFive(jms, jms.createQueue(name));
    }

    assertThat(lease(queue)).containsExactly("a1", "free1", "b1", "free2");
  }

  @Test
  void onlyTheSecondMessageOfAGroupWaitsInATemporaryQueue() throws JMSException {
    try (JMSContext jms = factory.createContext()) {
      Queue temporary = jms.createTemporaryQueue();
      sendFive(jms, temporary);

      String own = temporary.getQueueName().replaceFirst(".*/", "");
      assertThat(lease("/domains/main/queues/" + own))
          .containsExactly("a1", "free1", "b1", "free2");
    }
  }

  @Test
  void onlyTheSecondEventOfAGroupWaitsInANewSubscription() {
    try (JMSContext jms = factory.createContext()) {
      Topic topic = jms.createTopic(name);
      jms.createSharedDurableConsumer(topic, name).close();
      sendFive(jms, topic);
    }

    assertThat(lease("/domains/main/topics/%s/groups/%s".formatted(name, name)))
        .containsExactly("a1", "free1", "b1", "free2");
  }

  @Test
  void strictOrderingAloneOrdersAllMessagesOfANewQueue() {
    createByJms();
    assertThat(put(Map.of("maxAttempts", 5)).expect(200).text("messageGroups")).isEqualTo("true");

    assertThat(put(STRICT).expect(200).text("messageGroups")).isEqualTo("false");

    try (JMSContext jms = factory.createContext()) {
      sendFive(jms, jms.createQueue(name));
    }
    assertThat(lease(queue)).containsExactly("a1", "free1", "b1");
  }

  @Test
  void strictOrderingAloneIsRefusedWhileANewQueueHasMessages() {
    try (JMSContext jms = factory.createContext()) {
      sendFive(jms, jms.createQueue(name));
    }

    assertThat(put(STRICT).expect(409).text("detail")).contains("messageGroups");
  }

  @Test
  void strictOrderingAloneKeepsMessageGroupsThatARequestHasChosen() {
    createByJms();
    put(Map.of("messageGroups", true)).expect(200);

    assertThat(put(STRICT).expect(200).text("messageGroups")).isEqualTo("true");
  }

  @Test
  void queueThatIgnoresAGroupHasAFindingUntilItIsChanged() {
    createByJms();
    put(Map.of("ordering", "COMPETING")).expect(200);
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer().send(jms.createQueue(name), "free");
      assertThat(findings()).isEmpty();
      sendFive(jms, jms.createQueue(name));

      assertThat(findings()).containsExactly("MESSAGE_GROUPS_IGNORED");
      assertThat(Inside.admin().get(queue).text("ordering")).isEqualTo("COMPETING");
    }
    Inside.admin().post(queue + "/purge", Map.of("before", Instant.now().toString())).expect(200);
    put(Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true)).expect(200);
    assertThat(findings()).isEmpty();
  }

  private void createByJms() {
    try (JMSContext jms = factory.createContext()) {
      jms.createConsumer(jms.createQueue(name)).close();
    }
  }

  private static void sendFive(JMSContext jms, Destination target) {
    jms.createProducer().setProperty("JMSXGroupID", "a").send(target, "a1").send(target, "a2");
    jms.createProducer().send(target, "free1");
    jms.createProducer().setProperty("JMSXGroupID", "b").send(target, "b1");
    jms.createProducer().send(target, "free2");
  }

  private Reply put(Map<String, ?> policy) {
    return Inside.admin().put(queue, policy);
  }

  private static List<String> lease(String source) {
    return Inside.admin()
        .post(
            source + "/receive",
            Map.of(source.contains("/groups/") ? "maxEvents" : "maxMessages", 10))
        .expect(200)
        .json()
        .findValuesAsText("payload");
  }

  private List<String> findings() {
    RestClient admin = Inside.admin();
    List<String> reasons = new ArrayList<>();
    for (JsonNode each : admin.get("/domains/main/overview").expect(200).json().path("findings")) {
      if (each.path("resource").asText().equals("queues/" + name)) {
        reasons.add(each.path("reason").asText());
      }
    }
    return reasons;
  }
}
