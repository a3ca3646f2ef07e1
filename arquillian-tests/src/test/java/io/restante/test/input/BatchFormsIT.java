package io.restante.test.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(OwnResources.class)
record BatchFormsIT(TestDomain domain, RestQueue queue, RestTopic topic, RestMailbox mailbox) {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"payload\":\"\\ud83d\"",
        "\"payload\":1,\"notBefore\":\"2040-01-01\"",
        "\"payload\":{\"a\":[{\"b\":1,\"b\":2}]}",
        "\"payload\":1,\"payload\":{\"a\":[]}",
        "\"headers\":{\"a\":{\"b\":1},\"c\":\"d\"},\"payload\":1",
        "\"colour\":[[1]],\"payload\":1"
      })
  void badMessageFailsAloneAndIsNotOvertaken(String fields) {
    queue.put(Map.of("ordering", "STRICT_PER_KEY")).expect(200);
    String items =
        """
        {"items":[
          {%2$s,"queue":"%1$s","messageId":"bad","orderingKey":"a"},
          {"queue":"%1$s","messageId":"behind","orderingKey":"a","payload":1},
          {"queue":"%1$s","messageId":"good","orderingKey":"b","payload":1}]}
        """
            .formatted(queue.name(), fields);

    Reply reply = post("/messages", items);

    assertThat(RestTopic.statuses(reply)).containsExactly(400, 409, 201);
    assertThat(reply.json().at("/items/0/messageId").asText()).isEqualTo("bad");
    assertThat(queue.drain()).containsExactly("good");
  }

  @Test
  void badEventOrEnvelopeFailsAlone() {
    String deep = "[".repeat(100) + "]".repeat(100);
    String events =
        """
        {"items":[{"topic":"%1$s","eventId":"deep","type":"t","payload":%2$s},null,
          {"topic":"%1$s","eventId":"good","type":"t","payload":1}]}
        """
            .formatted(topic.name(), deep);
    String envelopes =
        """
        {"items":[{"mailbox":"%1$s","messageId":17,"body":"AA=="},{"mailbox":"%1$s","messageId":"good","body":"AA=="}]}
        """
            .formatted(mailbox.name());
    String cloudEvents =
        """
        [{"specversion":"1.0","id":"1","source":"/s","type":"t","data":"\\ud83d"},7,
         {"specversion":"1.0","id":"2","source":"/s","type":"t"}]
        """;

    assertThat(RestTopic.statuses(post("/events", events))).containsExactly(400, 400, 201);
    assertThat(RestTopic.statuses(post("/envelopes", envelopes))).containsExactly(400, 201);
    assertThat(RestTopic.statuses(cloudEvents().post(topic.path() + "/events", cloudEvents)))
        .containsExactly(400, 400, 201);
  }

  @Test
  void badFieldMakesAnotherRequestForAnIdempotencyKey() {
    RestClient keyed = domain.admin().withKey("k");
    String path = "/domains/" + domain.domain() + "/messages";
    String items =
        "{\"items\":[{\"queue\":\"" + queue.name() + "\",\"messageId\":\"m\",\"payload\":1%s}]}";
    assertThat(RestTopic.statuses(keyed.post(path, items.formatted("")))).containsExactly(201);

    Reply other = keyed.post(path, items.formatted(",\"notBefore\":1"));

    assertThat(other.header("Idempotency-Replayed")).isEmpty();
    assertThat(other.text()).doesNotContain("\"status\":201");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"items\":[]}", "{\"items\":null}"})
  void emptyBatchDoesNothing(String body) {
    RestGroup group = RestGroup.of(topic, Map.of());
    String base = "/domains/" + domain.domain();

    for (String path :
        List.of(
            base + "/messages",
            base + "/events",
            base + "/envelopes",
            queue.path() + "/deliveries/ack",
            queue.path() + "/deliveries/nack",
            group.path() + "/deliveries/renew",
            mailbox.path() + "/acknowledgements")) {
      assertThat(domain.admin().post(path, body).expect(200).text()).isEqualTo("{\"items\":[]}");
    }
  }

  @Test
  void otherEmptyListsDoNothing() {
    RestGroup group = RestGroup.of(topic, Map.of());
    group.publish("dead", "next");
    group.result("nack", group.take(), Map.of("final", true));
    queue.enqueue("m").expect(201);
    Map<String, ?> none = Map.of("positions", List.of());

    assertThat(queue.take(Map.of("ack", List.of())).messageId()).isEqualTo("m");
    assertThat(group.take(Map.of("ack", List.of())).eventId()).isEqualTo("next");
    assertThat(group.discard(none).expect(200).text("discarded")).isEqualTo("0");
    assertThat(group.redrive(none).expect(200).text("redriven")).isEqualTo("0");
    assertThat(group.replay(none).expect(200).text("replayed")).isEqualTo("0");
    assertThat(group.counter("deadLetters")).isEqualTo(1);
    assertThat(post("/receive", "{\"requestId\":\"r\",\"lanes\":[]}").expect(200).text())
        .isEqualTo("{\"lanes\":[]}");
    assertThat(post("/inbox/s/dead/purge", "{\"ids\":[]}").expect(200).text())
        .isEqualTo("{\"ids\":[]}");
    assertThat(post("/commands", "{\"messages\":[]}").expect(200).text("alreadyProcessed"))
        .isEqualTo("false");
    assertThat(cloudEvents().post(topic.path() + "/events", "[]").expect(200).text())
        .isEqualTo("{\"items\":[]}");
  }

  @Test
  void messageWithAnotherOrderOfFieldsIsADuplicate() {
    String message = "{\"messageId\":\"m\",\"payload\":%s}";
    String path = queue.path() + "/messages";
    RestClient other = domain.principal(domain.grant("queue:enqueue", "queues/*")).client();
    queue.caller().post(path, message.formatted("{\"x\":1,\"y\":[2]}")).expect(201);

    queue.caller().post(path, message.formatted("{\"y\":[2.0],\"x\":1}")).expect(200);

    Refusals.require(
        queue.caller().post(path, message.formatted("{\"y\":[3],\"x\":1}")), 409, "CONFLICT");
    Refusals.require(other.post(path, message.formatted("{\"y\":[2],\"x\":1}")), 409, "CONFLICT");
    assertThat(queue.drain()).containsExactly("m");
    Reply finished = queue.caller().post(path, message.formatted("{\"y\":[2],\"x\":1}"));
    assertThat(finished.expect(409).text("detail"))
        .startsWith("A message with this messageId is stored. It is finished");
  }

  @Test
  void eventWithAnotherOrderOfFieldsIsADuplicateAlsoInItsBatch() {
    String item =
        "{\"topic\":\"" + topic.name() + "\",\"eventId\":\"e\",\"type\":\"%s\",\"payload\":%s}";
    String items =
        "{\"items\":[%s,%s,%s]}"
            .formatted(
                item.formatted("t", "{\"x\":1,\"y\":2}"),
                item.formatted("t", "{\"y\":2,\"x\":1}"),
                item.formatted("u", "{\"y\":2,\"x\":1}"));

    assertThat(RestTopic.statuses(post("/events", items))).containsExactly(201, 200, 409);
    assertThat(RestTopic.statuses(post("/events", items))).containsExactly(200, 200, 409);
  }

  private RestClient cloudEvents() {
    return domain.admin().with("Content-Type", "application/cloudevents-batch+json");
  }

  private Reply post(String path, String body) {
    return domain.admin().post("/domains/" + domain.domain() + path, body);
  }
}
