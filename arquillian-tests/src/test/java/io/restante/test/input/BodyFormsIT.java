package io.restante.test.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(OwnResources.class)
record BodyFormsIT(TestDomain domain, RestQueue queue, RestTopic topic) {
  private static final String MESSAGE = "{\"messageId\":\"m\",\"payload\":\"café\"}";

  @ParameterizedTest
  @ValueSource(strings = {"utf-8", "UTF8", "\"utf-8\"", "us-ascii", "utf-8-sig"})
  void labelsThatUtf8CoversAreAccepted(String charset) {
    send(queue.caller().with("Content-Type", "application/json; charset=" + charset), MESSAGE)
        .expect(201);

    assertThat(queue.take().payload().asText()).isEqualTo("café");
  }

  @Test
  void savedFileIsTheSameMessage() throws IOException {
    send(queue.caller(), MESSAGE).expect(201);

    send(queue.caller(), "\uFEFF" + MESSAGE.replace(",", ",\r\n\t") + "\r\n").expect(200);
    send(packed(), gzip(MESSAGE)).expect(200);
    send(packed(), gzip("\uFEFF" + MESSAGE.substring(0, 9), MESSAGE.substring(9))).expect(200);
  }

  @Test
  void otherEncodingsAreRefusedWithTheirCause() throws IOException {
    assertThat(refusal(MESSAGE.getBytes(StandardCharsets.UTF_16))).contains("UTF-16");
    assertThat(refusal(MESSAGE.getBytes(StandardCharsets.UTF_16LE))).contains("UTF-16");
    assertThat(refusal(MESSAGE.getBytes(StandardCharsets.ISO_8859_1))).contains("Windows-1252");
    assertThat(refusal(gzip(MESSAGE))).contains("Content-Encoding: gzip");
    assertThat(
            Refusals.require(
                    send(queue.caller().with("Content-Encoding", "br"), MESSAGE),
                    415,
                    "UNSUPPORTED_MEDIA_TYPE")
                .text("detail"))
        .contains("Send gzip");
  }

  @Test
  void brokenGzipStoresNothing() throws IOException {
    byte[] whole = gzip(MESSAGE);
    byte[] emptyMembers = gzip(Collections.nCopies(5_000, "").toArray(String[]::new));

    for (byte[] body :
        List.of(Arrays.copyOf(whole, whole.length - 4), MESSAGE.getBytes(UTF_8), emptyMembers)) {
      assertThat(Refusals.requireInvalid(send(packed(), body), "The request body").text("detail"))
          .contains("gzip");
    }
    assertThat(queue.counter("storedMessages")).isZero();
  }

  /** The body would unpack to 1 GiB, which is more than the heap of the server. */
  @Test
  void gzipBeyondTheLimitIsRefusedAndFreesItsMemory() throws IOException {
    ByteArrayOutputStream bomb = new ByteArrayOutputStream();
    bomb.write(gzip("{\"messageId\":\"m\",\"payload\":\""));
    byte[] mebibyte = gzip("x".repeat(1 << 20));
    for (int i = 0; i < 1_024; i++) {
      bomb.write(mebibyte);
    }

    Refusals.require(send(packed(), bomb.toByteArray()), 413, "PAYLOAD_TOO_LARGE");
    byte[] small = gzip(" ".repeat(3 << 20));
    for (int i = 0; i < 40; i++) {
      Refusals.require(send(packed(), small), 413, "PAYLOAD_TOO_LARGE");
    }
    send(packed(), gzip(MESSAGE)).expect(201);
  }

  @Test
  void payloadHasUpTo64Levels() {
    send(queue.caller(), nested(64)).expect(201);

    assertThat(queue.take().payload()).hasToString("[".repeat(64) + "]".repeat(64));
    for (int levels : List.of(65, 500_000)) {
      assertThat(refusal(nested(levels))).startsWith("payload must have at most 64 levels");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "application/json", "application/x-www-form-urlencoded"})
  void requestWithoutABodyIsAnEmptyObject(String type) {
    RestClient client =
        type.isEmpty()
            ? queue.caller().without("Content-Type")
            : queue.caller().with("Content-Type", type);
    RestGroup group = RestGroup.of(topic, Map.of());
    queue.enqueue("m").expect(201);
    topic.publish("e").expect(201);

    assertThat(RestQueue.deliveries(client.post(queue.path() + "/receive", null))).hasSize(1);
    assertThat(RestGroup.deliveries(client.post(group.path() + "/receive", null))).hasSize(1);
    client.put(queue.path() + "-new", null).expect(201);
    Refusals.requireInvalid(client.post(queue.path() + "/deliveries/ack", null), "items");
  }

  @ParameterizedTest
  @ValueSource(strings = {"30", "30.0", "3e1", "300E-1"})
  void wholeNumberHasAnySpelling(String number) {
    Reply changed =
        queue
            .caller()
            .put(
                queue.path(),
                "{\"maxAttempts\":%1$s,\"maxStoredMessages\":%1$s}".formatted(number));

    assertThat(changed.expect(200).text("maxAttempts")).isEqualTo("30");
    assertThat(changed.text("maxStoredMessages")).isEqualTo("30");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2040-01-01 10:00:00Z",
        "2040-01-01T11:00:00.0000000+0100",
        "/Date(2209024800000)/"
      })
  void timeHasAnySpellingWithAnOffset(String time) {
    queue.enqueue("m", Map.of("notBefore", time)).expect(201);

    assertThat(queue.inspect("m").text("notBefore")).isEqualTo("2040-01-01T10:00:00.000Z");
  }

  @Test
  void refusalNamesTheFieldTheCauseAndThePlace() {
    assertThat(refusal("{\n \"messageId\":17}"))
        .isEqualTo("messageId must be a string, in double quotes (line 2, column 14)");
    assertThat(queue.receive(Map.of("leaseSeconds", "30")).text("detail"))
        .isEqualTo("leaseSeconds must be a whole number, without quotes (line 1, column 17)");
    assertThat(refusal("{\"payload\":1,\"payload\":2}"))
        .startsWith("payload must not be repeated (line 1, column ");
    assertThat(refusal("{\"notBefore\":\"2040-01-01T10:00:00\"}"))
        .startsWith("notBefore must be a time with an offset, such as ");
    assertThat(refusal("{\"MessageId\":\"m\"}"))
        .isEqualTo("MessageId is not a known field. Write messageId");
    assertThat(queue.receive(Map.of("maxEvents", 1)).text("detail"))
        .startsWith("maxEvents is not a known field. The fields are ")
        .contains("maxMessages");
    assertThat(queue.receive(Map.of("leaseSeconds", 30.5)).text("detail"))
        .contains("without a fraction");
    assertThat(refusal("{messageId:m}")).contains("A name needs double quotes");
    assertThat(refusal("{\"payload\":{\"secret\":\"C:\\Users\"}}"))
        .contains("in or after payload (line 1, column ", "backslash")
        .doesNotContain("secret", "Users");
    assertThat(refusal("{\"payload\":{\"secret\":1,\"secret\":2}}"))
        .startsWith("payload must not have a name twice")
        .doesNotContain("secret");
  }

  @Test
  void streamIsUtf8AndHasNoOtherLineEnds() {
    topic.publish("e", Map.of("payload", "café Å \u0085\u2028\u2029")).expect(201);
    URI uri = URI.create(TestServer.baseUri() + topic.path() + "/stream?after=0");

    try (EventStream stream =
        EventStream.open(HttpRequest.newBuilder(uri), TestServer.adminToken())) {
      assertThat(stream.awaitId(1).values("data").get(0))
          .contains("\"café Å \\u0085\\u2028\\u2029\"");
      assertThat(stream.response().headers().firstValue("Content-Type"))
          .hasValue("text/event-stream;charset=utf-8");
      assertThat(stream.response().headers().firstValue("X-Accel-Buffering")).hasValue("no");
    }
  }

  /** Returns a file with one member for each text. */
  static byte[] gzip(String... texts) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    for (String text : texts) {
      try (GZIPOutputStream member = new GZIPOutputStream(packed)) {
        member.write(text.getBytes(UTF_8));
      }
    }
    return packed.toByteArray();
  }

  private static String nested(int levels) {
    return "{\"messageId\":\"m\",\"payload\":" + "[".repeat(levels) + "]".repeat(levels) + "}";
  }

  private String refusal(Object body) {
    return Refusals.require(send(queue.caller(), body), 400, "VALIDATION_FAILED").text("detail");
  }

  private RestClient packed() {
    return queue.caller().with("Content-Encoding", "gzip");
  }

  private Reply send(RestClient client, Object body) {
    return client.post(queue.path() + "/messages", body);
  }
}
