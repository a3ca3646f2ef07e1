package io.restante.engine.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.JsonException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredHeadersTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "eu", " a b ", "\"", "\\", "\\\"", "a\nb", "\",\"x\":\"}", "ü€😀"})
  void namesAndValuesAreReadAsTheyWereWritten(String text) {
    requireRoundTrip(Map.of(text, text, "first", "1", "last", text));
  }

  @Test
  void eachCharacterIsReadAsItWasWritten() {
    requireRoundTrip(
        IntStream.range(0, 0x100)
            .boxed()
            .collect(Collectors.toMap(code -> "h" + code, Character::toString)));
  }

  @Test
  void headersMayBeEmpty() {
    requireRoundTrip(Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "{\"a\"}", "{\"a\":1}", "{\"a\":\"b", "{\"a\":\"b\",}"})
  void malformedHeadersAreRefused(String json) {
    assertThatThrownBy(() -> MessageBody.headersOf(json)).isInstanceOf(JsonException.class);
  }

  private static void requireRoundTrip(Map<String, String> headers) {
    assertThat(MessageBody.headersOf(MessageBody.headersAsJson(headers))).isEqualTo(headers);
  }
}
