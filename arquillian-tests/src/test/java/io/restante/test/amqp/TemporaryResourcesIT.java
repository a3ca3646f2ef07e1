package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Only its creator and administrators read a temporary queue or topic. Others can send to it. */
class TemporaryResourcesIT {
  private static final String MAIN = "/domains/main";

  private final TestDomain domain = TestDomain.newDomain();
  private final TestPrincipal creator = requester();
  private final RestClient other = requester().client();
  private final JMSContext jms =
      Jms.factory(Jms.Transport.TCP, domain, creator.token()).createContext();

  @AfterEach
  void close() {
    jms.close();
  }

  @Test
  void otherPrincipalOnlySendsToAQueue() throws JMSException {
    TemporaryQueue replies = jms.createTemporaryQueue();
    RestQueue queue = RestQueue.named(other, "main", replies.getQueueName());
    queue.enqueue("reply").expect(201);

    assertThat(
            List.of(
                queue.receive(),
                queue.get(),
                queue.inspect("reply"),
                queue.payload("reply"),
                queue.put(Map.of("maxAttempts", 1)),
                queue.delete(false),
                other.put(queue.path() + "/forward", Map.of("domain", "main", "queue", "tmp.x"))))
        .allSatisfy(reply -> assertThat(reply.expect(403).text("detail")).contains("its creator"));

    queue.as(domain.admin()).payload("reply").expect(200);
    queue.as(creator).payload("reply").expect(200);
    assertThat(jms.createConsumer(replies).receive(Jms.WAIT_MILLIS)).isNotNull();
  }

  @Test
  void otherPrincipalOnlyPublishesToATopic() throws JMSException {
    TemporaryTopic replies = jms.createTemporaryTopic();
    String topic = MAIN + "/topics/" + replies.getTopicName();
    other.post(topic + "/events", Map.of("eventId", "e", "type", "t", "payload", 1)).expect(201);

    assertThat(
            List.of(
                other.get(topic + "/events"),
                other.get(topic + "/groups"),
                other.put(topic + "/groups/own", Map.of("start", "BEGINNING")),
                other.post(topic + "/groups/any/receive", Map.of()),
                other.delete(topic)))
        .allSatisfy(reply -> assertThat(reply.expect(403).text("detail")).contains("its creator"));

    creator.client().get(topic + "/events").expect(200);
    domain.admin().get(topic + "/events").expect(200);
  }

  @Test
  void listsShowThemOnlyToTheCreatorAndToAdministrators() throws JMSException {
    RestQueue queue =
        RestQueue.named(creator.client(), "main", jms.createTemporaryQueue().getQueueName());
    String topic = jms.createTemporaryTopic().getTopicName();
    queue.enqueue("reply").expect(201);
    queue.parkAll();
    queue.put(Map.of("maxStoredMessages", 1)).expect(200);
    RestClient admin = domain.principal(grant("admin", "*")).client();

    Map.of(
            "/queues?prefix=tmp.", queue.name(),
            "/topics?prefix=tmp.", topic,
            "/dead-letters?of=queues/tmp.*", queue.name(),
            "/overview", queue.name())
        .forEach(
            (list, name) -> {
              assertThat(other.get(MAIN + list).expect(200).text()).doesNotContain(name);
              assertThat(creator.client().get(MAIN + list).expect(200).text()).contains(name);
            });
    assertThat(admin.get(MAIN + "/queues?prefix=" + queue.name()).text()).contains(queue.name());
    JsonNode hidden = other.get(MAIN + "/queues?prefix=" + queue.name()).json();
    assertThat(hidden.required("total").asInt()).isZero();
  }

  @Test
  void otherPrincipalCannotTakeTheNameForLateReplies() throws JMSException {
    TemporaryQueue replies = jms.createTemporaryQueue();
    RestQueue queue = RestQueue.named(other, "main", replies.getQueueName());
    replies.delete();

    assertThat(queue.put(Map.of()).status()).isEqualTo(403);
  }

  @Test
  void regularQueueWithThePrefixFollowsTheGrants() {
    RestQueue queue = RestQueue.named(creator.client(), "main", TestDomain.unique("tmp.regular"));
    queue.put(Map.of()).expect(201);

    assertThat(other.get(MAIN + "/queues?prefix=tmp.regular").text()).contains(queue.name());
    queue.as(other).delete(false).expect(204);
  }

  private TestPrincipal requester() {
    Stream<TestDomain.Grant> ofQueues =
        Stream.of(
                "queue:manage",
                "queue:consume",
                "queue:enqueue",
                "queue:inspect",
                "queue:read",
                "deadletter:read",
                "transfer:operate")
            .map(capability -> grant(capability, "queues/tmp.*"));
    Stream<TestDomain.Grant> ofTopics =
        Stream.of("topic:manage", "topic:read", "topic:publish", "group:manage", "group:consume")
            .map(capability -> grant(capability, "topics/tmp.*"));
    return domain.principal(Stream.concat(ofQueues, ofTopics).toArray(TestDomain.Grant[]::new));
  }

  private static TestDomain.Grant grant(String capability, String resource) {
    return new TestDomain.Grant("main", capability, resource);
  }
}
