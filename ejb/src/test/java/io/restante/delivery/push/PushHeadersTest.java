package io.restante.delivery.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ValidationFailedException;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PushHeadersTest {
  @Test
  void storedFormKeepsNamesAndValues() {
    PushHeaders headers = PushHeaders.of(Map.of("X-Key", "a: b", "authorization", "Basic eA=="));

    assertThat(PushHeaders.parse(headers.bytes())).isEqualTo(headers);
    assertThat(headers).hasToString("[authorization, X-Key]");
  }

  static Stream<Map<String, String>> wrongHeaders() {
    return Stream.of(
        Map.of("X-Key", "secret\r\nHost: other"),
        Map.of("X-Key", "secret-ü"),
        Map.of("X-Key", " "),
        Map.of("X-Key", "secret".repeat(2_000)),
        Map.of("X-Key", "secret", "x-key", "secret"),
        Map.of("Authorization: Bearer secret", "x"),
        Map.of("Host", "secret"),
        Map.of("content-length", "1"),
        Map.of("Webhook-Id", "secret"),
        Collections.singletonMap("X-Key", null),
        IntStream.range(0, 17).boxed().collect(Collectors.toMap(i -> "h" + i, i -> "secret")));
  }

  @ParameterizedTest
  @MethodSource("wrongHeaders")
  void refusalHasNoValue(Map<String, String> wrong) {
    assertThatThrownBy(() -> PushHeaders.of(wrong))
        .isInstanceOf(ValidationFailedException.class)
        .hasMessageStartingWith("headers ")
        .hasMessageNotContaining("secret");
  }
}
