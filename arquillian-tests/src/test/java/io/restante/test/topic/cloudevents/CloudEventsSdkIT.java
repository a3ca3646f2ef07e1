package io.restante.test.topic.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.http.HttpMessageFactory;
import io.cloudevents.http.impl.HttpMessageWriter;
import io.cloudevents.jackson.JsonFormat;
import io.restante.test.contract.OwnResources;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.net.URI;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The official Java SDK of CloudEvents writes the requests and reads the pages. */
@ExtendWith(OwnResources.class)
record CloudEventsSdkIT(RestTopic topic) {
  private static final String BATCH = "application/cloudevents-batch+json";
  private static final ObjectMapper SDK =
      new ObjectMapper().registerModule(JsonFormat.getCloudEventJacksonModule());

  static Stream<CloudEvent> events() {
    byte[] binary = {0, -1, -128, 10};
    return Stream.of(
            event(),
            event()
                .withData("application/json", "{\"item\":\"Tür\",\"count\":2}".getBytes(UTF_8))
                .withSubject("100% of a+b")
                .withTime(OffsetDateTime.parse("2026-11-30T12:00:00.123456789+02:00"))
                .withDataSchema(URI.create("https://shop.example/order.json"))
                .withExtension("partitionkey", "customer-4")
                .withExtension("region", "eu"),
            event().withData("application/json", "\"text\"".getBytes(UTF_8)),
            event().withData("text/plain; charset=utf-8", "Grüße 😀\n".getBytes(UTF_8)),
            event().withData("application/xml", "<order id=\"17\"/>".getBytes(UTF_8)),
            event().withData("application/x-www-form-urlencoded", "a=1&b=%20".getBytes(UTF_8)),
            event().withData("text/plain", binary),
            event().withData("application/octet-stream", binary))
        .map(CloudEventBuilder::build);
  }

  @ParameterizedTest
  @MethodSource("events")
  void eventIsTheSameInAllFormsAndIsReadAsItWasWritten(CloudEvent event) throws IOException {
    send(writer -> writer.writeBinary(event)).expect(201);
    send(writer -> writer.writeStructured(event, new JsonFormat())).expect(200);
    assertThat(sendBatch(List.of(event))).containsExactly(200);

    List<CloudEvent> page = read();

    assertThat(page)
        .map(CloudEventsSdkIT::withBytes)
        .containsExactly(
            CloudEventBuilder.v1(event).withExtension("restanteposition", "1").build());
    assertThat(sendBatch(page)).containsExactly(200);
  }

  @Test
  void typedExtensionsAndImpliedJsonAreTheSameInBothForms() throws IOException {
    CloudEvent event =
        event()
            .withExtension("count", 3)
            .withExtension("gift", true)
            .withData("[1, 2]".getBytes(UTF_8))
            .build();

    send(writer -> writer.writeStructured(event, new JsonFormat())).expect(201);
    send(writer -> writer.writeBinary(event)).expect(200);

    CloudEvent read = read().get(0);
    assertThat(read.getExtension("count")).isEqualTo(3);
    assertThat(read.getDataContentType()).isEqualTo("application/json");
  }

  @Test
  void plainEventIsAValidCloudEventWhateverItsHeadersAre() throws IOException {
    Map<String, String> headers =
        Map.of(
            "region",
            "eu",
            "Not-An-Attribute",
            "x",
            "id",
            "other",
            "source",
            "/other",
            "data",
            "x",
            "data_base64",
            "true",
            "datacontenttype",
            "image/png",
            "dataschema",
            "no uri",
            "specversion",
            "9",
            "partitionkey",
            "other");
    topic
        .publish(
            "e1",
            Map.of("headers", headers, "occurredAt", "2026-11-30T12:00:00Z", "correlationId", "c1"))
        .expect(201);

    assertThat(read())
        .map(CloudEventsSdkIT::withBytes)
        .containsExactly(
            CloudEventBuilder.v1()
                .withId("e1")
                .withSource(URI.create(topic.path()))
                .withType("item.added")
                .withTime(OffsetDateTime.parse("2026-11-30T12:00:00Z"))
                .withData("application/json", "{\"of\":\"e1\"}".getBytes(UTF_8))
                .withExtension("region", "eu")
                .withExtension("correlationid", "c1")
                .withExtension("schemaversion", 1)
                .withExtension("restanteposition", "1")
                .build());
  }

  private static CloudEventBuilder event() {
    return CloudEventBuilder.v1()
        .withId("order/17")
        .withSource(URI.create("https://shop.example/orders"))
        .withType("com.example.order.placed");
  }

  /** Returns the event with its data as bytes. For the SDK, parsed JSON never equals bytes. */
  private static CloudEvent withBytes(CloudEvent event) {
    return event.getData() == null
        ? event
        : CloudEventBuilder.v1(event).withData(event.getData().toBytes()).build();
  }

  private Reply send(Consumer<HttpMessageWriter> form) {
    AtomicReference<RestClient> client =
        new AtomicReference<>(topic.caller().without("Content-Type"));
    AtomicReference<byte[]> body = new AtomicReference<>();
    form.accept(
        HttpMessageFactory.createWriter(
            (name, value) -> client.set(client.get().with(name, value)), body::set));
    return client.get().post(topic.path() + "/events", body.get());
  }

  private List<Integer> sendBatch(List<CloudEvent> events) throws IOException {
    return RestTopic.statuses(
        topic
            .caller()
            .with("Content-Type", BATCH)
            .post(topic.path() + "/events", SDK.writeValueAsBytes(events)));
  }

  private List<CloudEvent> read() throws IOException {
    Reply page = topic.as(topic.caller().with("Accept", BATCH)).read("").expect(200);
    return List.of(SDK.readValue(page.bytes(), CloudEvent[].class));
  }
}
