package io.restante.client.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.restante.mailbox.EnvelopeKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonObjectTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"1", "-1.10e400", "true", "null", "\"\"", "\"a\\\"ü\"", "[1, [2]]", "{\"a\": {}}"})
  void aPayloadKeepsItsExactForm(String payload) {
    JsonObject read =
        JsonObject.parse(
            JsonObject.EMPTY
                .withJson("first", payload)
                .withJson("last", " " + payload + " ")
                .toString());

    assertThat(List.of(read.json("first"), read.json("last"))).containsOnly(payload);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "secret",
        "1,\"queue\":\"secret\"",
        "{} {}",
        "[",
        "{\"secret\":1,\"secret\":2}"
      })
  void aMalformedPayloadIsRefusedAndNotQuoted(String payload) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JsonObject.EMPTY.withJson("payload", payload))
        .withMessageStartingWith("payload must be")
        .withMessageNotContaining("secret")
        .withNoCause();
  }

  @Test
  void readsTheValuesThatItHasWritten() {
    Map<String, String> headers = Map.of("a\"", "\n\\".repeat(50_000));
    JsonObject read =
        JsonObject.parse(
            JsonObject.of("headers", headers)
                .with("items", List.of(JsonObject.of("n", 1), JsonObject.of("n", 2)))
                .toString());

    assertThat(read.textMap("headers")).isEqualTo(headers);
    assertThat(read.objects("items", item -> item.integer("n"))).containsExactly(1, 2);
    assertThat(read.text("absent")).isNull();
  }

  @Test
  void aConstantIsNullIfItIsAbsentOrUnknown() {
    JsonObject json = JsonObject.of("known", "ACK").with("unknown", "NEWER");

    assertThat(json.constant("known", EnvelopeKind.class)).isEqualTo(EnvelopeKind.ACK);
    assertThat(json.constant("unknown", EnvelopeKind.class)).isNull();
    assertThat(json.constant("absent", EnvelopeKind.class)).isNull();
  }

  /** "Ab" and "BA" have the same hash in the parser's table of names. */
  @Test
  void readsNamesWhoseHashesCollide() {
    String object =
        IntStream.range(1_024, 2_048)
            .mapToObj(i -> Integer.toBinaryString(i).replace("0", "Ab").replace("1", "BA"))
            .collect(Collectors.joining("\":1,\"", "{\"", "\":1}"));

    assertThat(JsonObject.parse(object).names()).hasSize(1_024);
  }
}
