package io.restante.test.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Payloads that are text or bytes instead of JSON. */
@ExtendWith(OwnResources.class)
record ContentTypeIT(TestDomain domain, RestQueue queue, RestTopic topic) {
  private static final Map<String, Object> TEXT = content("text/xml", "<a b=\"ü\">\n📦\0</a>");
  private static final Map<String, Object> BYTES = content("image/png", "+//+AA==");

  @Test
  void messageArrivesAsItWasSent() {
    List<Map<String, Object>> contents =
        List.of(
            TEXT,
            BYTES,
            content("text/plain", "{\"looks\":\"like JSON\"}"),
            content("text/csv; charset=ISO-8859-1", "ü"),
            content("text/plain", ""),
            content("application/octet-stream", ""));
    Map<String, String> headers = Map.of("amqp.subject", "order", "region", "eu");

    for (Map<String, Object> content : contents) {
      String id = TestDomain.unique("m");
      queue.enqueue(id, with(content, "headers", headers)).expect(201);

      assertThat(contentOf(queue.payload(id).expect(200).json())).isEqualTo(content);
      JsonNode delivery = deliveries(queue.receive()).get(0);
      assertThat(contentOf(delivery)).isEqualTo(content);
      assertThat(delivery.path("headers")).hasSize(2);
      assertThat(delivery.at("/headers/amqp.subject").asText()).isEqualTo("order");
    }
  }

  @Test
  void consumerCanSendBackItsWholeDelivery() {
    queue.put(Map.of("protected", Map.of("headers", List.of("secret")))).expect(200);
    queue.enqueue("m", TEXT).expect(201);
    JsonNode received = deliveries(queue.receive());

    Reply settled =
        domain.admin().post(queue.path() + "/deliveries/ack", Map.of("items", received));

    assertThat(RestQueue.results(settled.expect(200))).containsExactly("ACKED");
  }

  @Test
  void eventArrivesAsItWasSentInReadsAndGroups() {
    RestGroup group = RestGroup.of(topic, Map.of());
    topic.publish("text", TEXT).expect(201);
    topic.publish("bytes", BYTES).expect(201);

    assertThat(topic.readAll(10)).map(ContentTypeIT::contentOf).containsExactly(TEXT, BYTES);
    assertThat(contentOf(topic.read(2).expect(200).json())).isEqualTo(BYTES);
    assertThat(deliveries(group.receive(Map.of("maxEvents", 2))))
        .map(ContentTypeIT::contentOf)
        .containsExactly(TEXT, BYTES);
  }

  @Test
  void cloudEventHasTheTypeAndTheDataInItsOwnFields() {
    topic.publish("text", TEXT).expect(201);
    topic.publish("bytes", BYTES).expect(201);
    RestClient reader = domain.admin().with("Accept", "application/cloudevents-batch+json");

    JsonNode events = reader.get(topic.path() + "/events").expect(200).json();

    assertThat(events.findValuesAsText("datacontenttype")).containsExactly("text/xml", "image/png");
    assertThat(events.findValuesAsText("data")).containsExactly((String) TEXT.get("payload"));
    assertThat(events.findValuesAsText("data_base64")).containsExactly("+//+AA==");
  }

  @Test
  void batchRefusesOnlyItsBadItems() {
    List<Map<String, Object>> messages = new ArrayList<>();
    List<Map<String, Object>> events = new ArrayList<>();
    for (Map<String, Object> content :
        List.of(TEXT, content("image/png", "no base64"), content("png", "AA=="), BYTES)) {
      messages.add(message("m" + messages.size(), content));
      events.add(topic.item("e" + events.size(), content));
    }

    Reply sent = domain.admin().post(path("/messages"), Map.of("items", messages));
    Reply published = topic.publishBatch(events);

    assertThat(RestTopic.statuses(sent)).containsExactly(201, 400, 400, 201);
    assertThat(RestTopic.statuses(published)).containsExactly(201, 400, 400, 201);
    assertThat(receiveAll(queue)).containsExactly(TEXT, BYTES);
    assertThat(topic.readAll(10)).map(ContentTypeIT::contentOf).containsExactly(TEXT, BYTES);
  }

  @Test
  void atomicCommandStoresAllItsContentOrNone() {
    List<?> messages = List.of(message("m", TEXT));
    List<?> malformed = List.of(topic.item("e", content("image/png", "?")));

    Reply refused =
        domain.admin().post(path("/commands"), Map.of("messages", messages, "events", malformed));
    Refusals.require(refused, 400, "VALIDATION_FAILED");
    assertThat(queue.counter("storedMessages")).isZero();

    domain
        .admin()
        .post(
            path("/commands"),
            Map.of("messages", messages, "events", List.of(topic.item("e", BYTES))))
        .expect(200);
    assertThat(receiveAll(queue)).containsExactly(TEXT);
    assertThat(topic.readAll(10)).map(ContentTypeIT::contentOf).containsExactly(BYTES);
  }

  @Test
  void scheduleSendsItsItemWithItsType() {
    RestClient admin = domain.admin();
    Map<String, Object> malformed = with(content("image/png", "?"), "queue", queue.name());
    Refusals.require(admin.put(path("/schedules/s"), yearly(malformed)), 400, "VALIDATION_FAILED");

    for (Map<String, Object> item :
        List.of(
            with(TEXT, "queue", queue.name()),
            with(with(BYTES, "topic", topic.name()), "type", "t"))) {
      admin.put(path("/schedules/s"), yearly(item)).expect(201);
      admin.post(path("/schedules/s/run"), null).expect(201);
      admin.delete(path("/schedules/s")).expect(204);
    }

    assertThat(receiveAll(queue)).containsExactly(TEXT);
    assertThat(topic.readAll(10)).map(ContentTypeIT::contentOf).containsExactly(BYTES);
  }

  @Test
  void repetitionIsADuplicateOnlyWithTheSameTypeAndContent() {
    for (BiFunction<String, Map<String, ?>, Reply> send : sends()) {
      send.apply("m", BYTES).expect(201);

      assertThat(send.apply("m", BYTES).expect(200).text("duplicate")).isEqualTo("true");
      send.apply("m", with(BYTES, "headers", Map.of("traceparent", "other"))).expect(200);
      send.apply("m", with(BYTES, "payload", "AA==")).expect(409);
      send.apply("m", with(BYTES, "contentType", "image/gif")).expect(409);
      send.apply("m", with(BYTES, "contentType", "text/plain")).expect(409);
      send.apply("m", Map.of("payload", BYTES.get("payload"))).expect(409);
    }
  }

  @Test
  void lineBreaksInBase64AreNoPartOfTheContent() {
    Map<String, Object> inLines = with(BYTES, "payload", "+//+\r\nAA==\n");

    for (BiFunction<String, Map<String, ?>, Reply> send : sends()) {
      send.apply("a", inLines).expect(201);
      send.apply("a", BYTES).expect(200);
      send.apply("b", BYTES).expect(201);
      send.apply("b", inLines).expect(200);
    }

    assertThat(receiveAll(queue)).containsExactly(BYTES, BYTES);
  }

  @Test
  void urlSafeBase64WithoutPaddingIsTheSameContent() {
    for (BiFunction<String, Map<String, ?>, Reply> send : sends()) {
      send.apply("a", with(BYTES, "payload", "-__-AA")).expect(201);
      send.apply("a", BYTES).expect(200);
    }

    assertThat(receiveAll(queue)).containsExactly(BYTES);
  }

  @Test
  void applicationJsonIsTheSameAsNoType() {
    for (BiFunction<String, Map<String, ?>, Reply> send : sends()) {
      send.apply("m", Map.of("contentType", "application/json; charset=utf-8")).expect(201);
      send.apply("m", Map.of()).expect(200);
    }

    assertThat(List.of(deliveries(queue.receive()).get(0), topic.readAll(1).get(0)))
        .allSatisfy(
            json -> {
              assertThat(json.has("contentType")).isFalse();
              assertThat(json.path("payload")).hasToString("{\"of\":\"m\"}");
            });
  }

  @Test
  void refusalSaysWhichFormTheTypeNeeds() {
    for (BiFunction<String, Map<String, ?>, Reply> send : sends()) {
      requireInvalid(send.apply("m", content("xml", "")), "contentType", "a media type");
      requireInvalid(send.apply("m", content("text/xml", List.of())), "payload", "a JSON string");
      requireInvalid(send.apply("m", content("application/xml", "<a/>")), "payload", "base64");
    }
    for (String half : List.of("\\ud83d", "\\udce6")) {
      String body = "{\"messageId\":\"m\",\"contentType\":\"text/plain\",\"payload\":\"%s\"}";
      Reply refused = domain.admin().post(queue.path() + "/messages", body.formatted(half));
      Refusals.require(refused, 400, "VALIDATION_FAILED");
    }
  }

  @Test
  void limitCountsTheStoredBytesAndNotTheirBase64() {
    queue.put(Map.of("payloadLimitBytes", 2_048)).expect(200);
    topic.put(Map.of("payloadLimitBytes", 2_048)).expect(200);

    for (BiFunction<String, Map<String, ?>, Reply> send : sends()) {
      send.apply("fits", zeros(1_900)).expect(201);
      requireInvalid(send.apply("large", zeros(2_048)), "payload", "at most 2048 bytes");
    }

    assertThat(queue.inspect("fits").json().path("bytes").asInt()).isBetween(1_900, 2_000);
  }

  @Test
  void deadLetterMovesWithItsType(RestQueue target) {
    queue.enqueue("m", BYTES).expect(201);
    queue.parkAll();

    domain
        .admin()
        .post(
            queue.path() + "/messages/m/redrive",
            queue.withVersion("m", Map.of("to", target.name())))
        .expect(200);

    assertThat(receiveAll(target)).containsExactly(BYTES);
  }

  @Test
  void protectedFieldsRefuseNewTextAndHideOldText() {
    sends().forEach(send -> send.apply("old", TEXT).expect(201));
    protect(Map.of("fields", List.of("/card")));

    for (BiFunction<String, Map<String, ?>, Reply> send : sends()) {
      requireInvalid(send.apply("new", TEXT), "payload", "fields are protected");
    }
    assertThat(List.of(deliveries(queue.receive()).get(0), topic.readAll(1).get(0)))
        .allSatisfy(
            json -> {
              assertThat(json.path("payload").isNull()).isTrue();
              assertThat(json.has("contentType")).isFalse();
            });
  }

  @Test
  void protectedHeaderIsLeftOutAndTheContentStays() {
    Map<String, Object> secret = with(BYTES, "headers", Map.of("secret", "s", "region", "eu"));
    sends().forEach(send -> send.apply("old", secret).expect(201));
    protect(Map.of("headers", List.of("secret")));

    sends().forEach(send -> Refusals.require(send.apply("new", secret), 403, "FORBIDDEN"));
    assertThat(
            List.of(
                queue.payload("old").json(),
                deliveries(queue.receive()).get(0),
                topic.readAll(1).get(0)))
        .allSatisfy(
            json -> {
              assertThat(contentOf(json)).isEqualTo(BYTES);
              assertThat(json.path("headers")).hasToString("{\"region\":\"eu\"}");
            });
  }

  /** Returns the sends to the queue and to the topic. Each takes an id and further fields. */
  private List<BiFunction<String, Map<String, ?>, Reply>> sends() {
    return List.of(queue::enqueue, topic::publish);
  }

  private void protect(Map<String, ?> parts) {
    queue.put(Map.of("protected", parts)).expect(200);
    topic.put(Map.of("protected", parts)).expect(200);
  }

  private String path(String rest) {
    return "/domains/" + domain.domain() + rest;
  }

  private Map<String, Object> message(String id, Map<String, Object> content) {
    return RestQueue.message(id, with(content, "queue", queue.name()));
  }

  private static Map<String, Object> yearly(Map<String, Object> item) {
    return Map.of("cron", "0 0 1 7 *", "send", item);
  }

  private static List<Map<String, Object>> receiveAll(RestQueue source) {
    List<Map<String, Object>> contents = new ArrayList<>();
    deliveries(source.receive(Map.of("maxMessages", 100)))
        .forEach(json -> contents.add(contentOf(json)));
    return contents;
  }

  private static JsonNode deliveries(Reply received) {
    return received.expect(200).json().path("deliveries");
  }

  private static void requireInvalid(Reply reply, String field, String rule) {
    assertThat(Refusals.requireInvalid(reply, field).text("detail")).contains(rule);
  }

  private static Map<String, Object> contentOf(JsonNode json) {
    assertThat(json.path("payload").isTextual()).as("%s has a string", json).isTrue();
    return content(json.path("contentType").asText(), json.path("payload").asText());
  }

  private static Map<String, Object> zeros(int bytes) {
    return content("image/png", Base64.getEncoder().encodeToString(new byte[bytes]));
  }

  private static Map<String, Object> content(String type, Object payload) {
    return Map.of("contentType", type, "payload", payload);
  }

  private static Map<String, Object> with(Map<String, ?> fields, String name, Object value) {
    Map<String, Object> more = new HashMap<>(fields);
    more.put(name, value);
    return more;
  }
}
