package io.restante.test.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Any valid CloudEvent and any JSON payload comes back equal. */
@ExtendWith(OwnResources.class)
record RoundTripIT(RestQueue queue, RestTopic topic) {
  private static final long SEED = Long.getLong("restante.test.seed", 20_261_226);
  private static final int BATCHES = Soak.size(4, 100);
  private static final String BATCH = "application/cloudevents-batch+json";
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  private static final List<String> JSON_TYPES =
      List.of("", "application/json", "application/ld+json; charset=utf-8");
  private static final List<String> OTHER_TYPES =
      List.of(
          "text/plain",
          "text/plain; charset=ISO-8859-1",
          "application/xml",
          "application/octet-stream");

  @Test
  void anyPayloadComesBackEqual() throws IOException {
    RandomJson random = new RandomJson(new Random(SEED));
    for (int batch = 0; batch < BATCHES; batch++) {
      List<String> payloads = Stream.generate(() -> random.value(64)).limit(100).toList();
      String item =
          "{\"queue\":\"" + queue.name() + "\",\"messageId\":\"" + batch + "-%d\",\"payload\":%s}";
      String items =
          IntStream.range(0, 100)
              .mapToObj(i -> item.formatted(i, payloads.get(i)))
              .collect(Collectors.joining(",", "{\"items\":[", "]}"));
      assertThat(
              RestTopic.statuses(
                  queue.caller().post("/domains/" + queue.domain() + "/messages", items)))
          .containsOnly(201);

      JsonNode deliveries =
          JSON.readTree(
                  queue
                      .receive(Map.of("maxMessages", 100, "leaseSeconds", 300))
                      .expect(200)
                      .bytes())
              .path("deliveries");

      for (int i = 0; i < 100; i++) {
        assertThat(deliveries.path(i).path("payload"))
            .as("seed %d", SEED)
            .isEqualTo(JSON.readTree(payloads.get(i)));
      }
      queue.settle("ack", deliveries.findValuesAsText("token"), Map.of()).expect(200);
    }
  }

  @Test
  void anyCloudEventComesBackEqual() throws IOException {
    RandomJson random = new RandomJson(new Random(SEED));
    for (int batch = 0; batch < BATCHES; batch++) {
      int first = batch * 100;
      assertComesBack(
          first, IntStream.range(first, first + 100).mapToObj(id -> event(id, random)).toList());
    }
  }

  @Test
  void largeFormattedJsonComesBackAndIsADuplicateOfItsCompactForm() throws IOException {
    String formatted = "[" + "  1,\n".repeat(10_000) + "1]";

    assertComesBack(0, List.of(event(0, ",\"data_base64\":" + base64(formatted))));

    assertThat(topic.read(1).json().path("payload")).hasSize(10_001);
    assertThat(topic.counter("storedBytes")).isGreaterThan(formatted.length());
    assertThat(RestTopic.statuses(publish(List.of(event(0, ",\"data\":" + formatted)))))
        .containsExactly(200);
  }

  @Test
  void binaryFormIsUnpacked() throws IOException {
    topic
        .caller()
        .with("ce-specversion", "1.0")
        .with("ce-id", "1")
        .with("ce-source", "/s")
        .with("ce-type", "t")
        .with("Content-Type", "text/plain")
        .with("Content-Encoding", "gzip")
        .post(topic.path() + "/events", BodyFormsIT.gzip("café"))
        .expect(201);

    assertThat(topic.read(1).text("payload")).isEqualTo("café");
  }

  private void assertComesBack(int after, List<String> events) throws IOException {
    Reply published = publish(events);
    assertThat(RestTopic.statuses(published)).as(published.text()).containsOnly(201);

    JsonNode read =
        JSON.readTree(
            topic
                .as(topic.caller().with("Accept", BATCH))
                .read("after=" + after)
                .expect(200)
                .bytes());

    assertThat(read).hasSameSizeAs(events);
    for (int i = 0; i < events.size(); i++) {
      ((ObjectNode) read.get(i)).remove("restanteposition");
      assertThat(read.get(i)).as("seed %d", SEED).isEqualTo(JSON.readTree(events.get(i)));
    }
  }

  private Reply publish(List<String> events) {
    return topic
        .caller()
        .with("Content-Type", BATCH)
        .post(topic.path() + "/events", "[" + String.join(",", events) + "]");
  }

  private static String event(int id, RandomJson random) {
    boolean isJson = random.random().nextBoolean();
    String type = random.pick(isJson ? JSON_TYPES : OTHER_TYPES);
    String data = isJson ? random.value(20) : random.string("");
    byte[] noise = new byte[random.random().nextInt(9)];
    random.random().nextBytes(noise);
    String bytes =
        !type.contains("json") && random.random().nextBoolean()
            ? "\"" + Base64.getEncoder().encodeToString(noise) + "\""
            : base64(data);
    return event(
        id,
        (type.isEmpty() ? "" : ",\"datacontenttype\":\"" + type + "\"")
            + random.pick(
                List.of(
                    "",
                    ",\"data\":null",
                    ",\"data\":" + data,
                    ",\"data\":" + data,
                    ",\"data_base64\":" + bytes,
                    ",\"data_base64\":" + bytes))
            + random.pick(
                List.of(
                    "",
                    ",\"tries\":5",
                    ",\"tries\":\"5\"",
                    ",\"urgent\":false",
                    ",\"subject\":null",
                    ",\"subject\":\"café €\""))
            + random.pick(List.of("", ",\"partitionkey\":\"tenant/17\"", ",\"partitionkey\":17"))
            + random.pick(
                List.of(
                    "",
                    ",\"time\":\"2016-12-31T23:59:60Z\"",
                    ",\"time\":\"2040-01-01t10:00:00.123456789+05:30\"")));
  }

  private static String event(int id, String fields) {
    return "{\"specversion\":\"1.0\",\"source\":\"/shop\",\"type\":\"com.example/placed\",\"id\":\""
        + id
        + "\""
        + fields
        + "}";
  }

  private static String base64(String text) {
    return "\"" + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)) + "\"";
  }
}
