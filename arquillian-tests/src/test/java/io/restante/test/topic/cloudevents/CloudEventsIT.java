package io.restante.test.topic.cloudevents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OwnResources.class)
record CloudEventsIT(TestDomain domain, RestTopic topic) {
  private static final String STRUCTURED = "application/cloudevents+json";
  private static final String BATCH = "application/cloudevents-batch+json";

  @Test
  void attributesBecomeIdTypeKeyAndHeaders() {
    post(STRUCTURED, event(Map.of("partitionkey", "a", "count", 3, "data", List.of(1))))
        .expect(201);

    Reply event = topic.read(1);

    // printf '/shop\0e1' | sha256sum
    assertThat(event.text("eventId"))
        .isEqualTo("a8207bf62857482a41d342e799974ba9a0c49b8ca640456b6517ee5a3b4a0f6b");
    assertThat(event.text("type")).isEqualTo("placed");
    assertThat(event.text("key")).isEqualTo("a");
    assertThat(event.json().path("payload")).hasToString("[1]");
    assertThat(event.json().path("headers").properties())
        .map(header -> header.getKey() + "=" + header.getValue().textValue())
        .containsExactly(
            "count=3",
            "datacontenttype=application/json",
            "id=e1",
            "source=/shop",
            "specversion=1.0");
  }

  @Test
  void sourceAndIdIdentifyAnEvent() {
    post(STRUCTURED, event(Map.of())).expect(201);

    post(STRUCTURED, event(Map.of("source", "/shope", "id", "1"))).expect(201);
    Refusals.require(post(STRUCTURED, event(Map.of("data", 2))), 409, "MESSAGE_ID_CONFLICT");
  }

  @Test
  void headersOfTheBinaryFormAreDecoded() {
    binary()
        .with("CE-Subject", "%E2%82%ac%20%2541+%24")
        .with("ce-note", "\"a \\\"b\\\"\"")
        .post(path(), " 1 ")
        .expect(201);

    post(STRUCTURED, event(Map.of("subject", "€ %41+$", "note", "a \"b\"", "data", 1))).expect(200);
    Refusals.requireInvalid(binary().with("ce-subject", "%C0%A0").post(path(), "1"), "subject");
  }

  @Test
  void idempotencyKeyCoversTheAttributesOfBothForms() {
    RestClient client = binary().withKey("k1");
    client.post(path(), "1").expect(201);

    Reply again = client.with("Content-Type", STRUCTURED).post(path(), event(Map.of("data", 1)));

    assertThat(again.expect(201).header("Idempotency-Replayed")).hasValue("true");
    assertThat(client.with("ce-id", "e2").post(path(), "1").code())
        .isEqualTo("IDEMPOTENCY_KEY_REUSED");
  }

  @Test
  void malformedEventsAreRefused() {
    Map.of(
            "specversion",
            "0.3",
            "id",
            "a\0b",
            "source",
            "no uri",
            "type",
            "a b",
            "time",
            "2026-11-30T12:00:00",
            "partitionkey",
            "a b",
            "subject",
            "",
            "nested",
            List.of(1),
            "data_base64",
            "????")
        .forEach(
            (name, value) ->
                Refusals.requireInvalid(post(STRUCTURED, event(Map.of(name, value))), name));
    for (Object body :
        List.of(
            "",
            "null",
            "[]",
            "{}",
            "{\"id\":",
            "{\"id\":1,\"id\":1}",
            "{\"data\":[",
            event(Map.of("Upper", "x")),
            event(Map.of("data", 1, "data_base64", "MQ==")),
            event(Map.of("data", 1, "datacontenttype", "text/plain")),
            event(Map.of("subject", "x".repeat(1_025))))) {
      Refusals.require(post(STRUCTURED, body), 400, "VALIDATION_FAILED");
    }
    for (Object body :
        List.of("", "{}", "[", "[null]", "[{}] 1", Collections.nCopies(101, event(Map.of())))) {
      Refusals.require(post(BATCH, body), 400, "VALIDATION_FAILED");
    }
    Refusals.requireInvalid(binary().without("ce-id").post(path(), "1"), "id");
    Refusals.requireInvalid(binary().post(path(), "{"), "data");
    assertThat(topic.counter("storedEvents")).isZero();
  }

  @Test
  void refusalNamesWhatACloudEventLacks() {
    assertThat(post("application/json", Map.of("specversion", "1.0")).expect(400).text("detail"))
        .endsWith("send Content-Type: " + STRUCTURED);
    Refusals.requireInvalid(
        binary().without("ce-specversion").post(path(), "{\"a\":1}"), "ce-specversion");
  }

  @Test
  void otherMediaTypesAreRefused() {
    for (RestClient client :
        List.of(
            topic.caller().without("Content-Type"),
            topic.caller().with("Content-Type", "text/plain"),
            topic.caller().with("Content-Type", STRUCTURED + ";charset=utf-16"),
            binary().with("Content-Type", "application/cloudevents+avro"))) {
      Refusals.require(client.post(path(), event(Map.of())), 415, "UNSUPPORTED_MEDIA_TYPE");
    }
  }

  @Test
  void onlyABatchMayBeLargerThanTwoMebibytes() {
    String data = "x".repeat(22_000);
    Reply batch =
        post(
            BATCH,
            IntStream.range(0, 100)
                .mapToObj(i -> event(Map.of("id", "e" + i, "data", data)))
                .toList());

    assertThat(RestTopic.statuses(batch)).hasSize(100).containsOnly(201);
    Refusals.require(
        binary().without("Content-Type").post(path(), data.repeat(100)), 413, "PAYLOAD_TOO_LARGE");
  }

  @Test
  void eachEventOfABatchHasItsResultAndNoneOvertakesARefusedOne() {
    List<Map<String, Object>> events =
        List.of(
            event(Map.of()),
            event(Map.of()),
            event(Map.of("id", "e2", "partitionkey", "a", "time", "now")),
            event(Map.of("id", "e3", "partitionkey", "a")),
            event(Map.of("id", "e4", "partitionkey", "b")));

    assertThat(RestTopic.statuses(post(BATCH, events))).containsExactly(201, 200, 400, 409, 201);
  }

  @Test
  void idempotencyKeyCoversAllEventsOfABatch() {
    RestClient client = topic.caller().with("Content-Type", BATCH).withKey("k1");
    List<Map<String, Object>> events = List.of(event(Map.of()), event(Map.of("id", "e2")));

    Reply first = client.post(path(), events).expect(200);

    assertThat(client.post(path(), events).text()).isEqualTo(first.text());
    assertThat(client.post(path(), events.subList(0, 1)).code())
        .isEqualTo("IDEMPOTENCY_KEY_REUSED");
  }

  @Test
  void batchNeedsTheGrantToPublish() {
    RestClient stranger = domain.principal().client().with("Content-Type", BATCH);

    assertThat(RestTopic.statuses(stranger.post(path(), List.of(event(Map.of())))))
        .containsExactly(404);
  }

  @Test
  void linkContinuesWithTheSameFilterAndLimitAlsoAfterTheLastPage() {
    for (int i = 1; i <= 7; i++) {
      topic.publish("e" + i, Map.of("key", i % 2 == 1 ? "a+b" : "c")).expect(201);
    }
    Reply page = topic.caller().with("Accept", BATCH).get(path() + "?after=1&limit=1&key=a%2Bb");

    for (String id : List.of("e3", "e5", "e7")) {
      assertThat(page.expect(200).json().findValuesAsText("id")).containsExactly(id);
      assertThat(page.header("Restante-Has-More")).hasValue(String.valueOf(!id.equals("e7")));
      page = next(page);
    }
    assertThat(page.text()).isEqualTo("[]");
    topic.publish("e8", Map.of("key", "a+b")).expect(201);
    assertThat(next(page).json().findValuesAsText("id")).containsExactly("e8");
  }

  @Test
  void pageHasTheFormThatAcceptPrefers() {
    String json = "application/json";
    Map.of(
            "*/*",
            json,
            "application/*",
            json,
            BATCH + ";q=0.5, " + json,
            json,
            json + ";q=0.5, " + BATCH,
            BATCH,
            "*/*, " + BATCH,
            BATCH)
        .forEach(
            (accept, type) ->
                assertThat(topic.caller().with("Accept", accept).get(path()).header("Content-Type"))
                    .as(accept)
                    .hasValue(type));
  }

  @Test
  void openApiHasAllMediaTypes() {
    JsonNode route =
        RestClient.at(TestServer.baseUri().resolve("openapi"))
            .get("?format=JSON")
            .json()
            .path("paths")
            .path("/restante/v1/domains/{domain}/topics/{topic}/events");

    assertThat(route.at("/post/requestBody/content").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("application/json", STRUCTURED, BATCH);
    assertThat(route.at("/post/requestBody/content/application~1json/schema/$ref").asText())
        .endsWith("/PublishRequest");
    assertThat(route.at("/get/responses/200/content").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("application/json", BATCH);
  }

  private Reply next(Reply page) {
    String link = page.header("Link").orElseThrow();
    assertThat(link).startsWith("</restante/v1/").endsWith(">; rel=\"next\"");
    return topic
        .caller()
        .with("Accept", BATCH)
        .get(link.substring("</restante/v1".length(), link.indexOf('>')));
  }

  private static Map<String, Object> event(Map<String, ?> fields) {
    Map<String, Object> event =
        new HashMap<>(
            Map.of("specversion", "1.0", "id", "e1", "source", "/shop", "type", "placed"));
    event.putAll(fields);
    return event;
  }

  private RestClient binary() {
    return topic
        .caller()
        .with("ce-specversion", "1.0")
        .with("ce-id", "e1")
        .with("ce-source", "/shop")
        .with("ce-type", "placed");
  }

  private Reply post(String type, Object body) {
    return topic.caller().with("Content-Type", type).post(path(), body);
  }

  private String path() {
    return topic.path() + "/events";
  }
}
