package io.restante.web.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.body.JsonText;
import io.restante.error.ValidationFailedException;
import java.io.ByteArrayInputStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A payload that a session bean has accepted can be forwarded over REST. */
class SamePayloadsTest {
  record Request(RawJson payload) {}

  static Stream<String> accepted() {
    return Stream.of(
        "{\"a\":{\"a\":1},\"b\":[{\"a\":1},{\"a\":2}]}", "1".repeat(1_000), withName(50_000));
  }

  static Stream<String> refused() {
    return Stream.of("{\"a\":{},\"a\":2}", "1".repeat(1_001), withName(50_001));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("accepted")
  void bothAccept(String payload) {
    JsonText.require("payload", payload);
    assertThat(overRest(payload)).isEqualTo(new Request(new RawJson(payload)));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("refused")
  void bothRefuse(String payload) {
    assertThatThrownBy(() -> JsonText.require("payload", payload))
        .isInstanceOf(ValidationFailedException.class);
    assertThatThrownBy(() -> overRest(payload)).isInstanceOf(ValidationFailedException.class);
  }

  private static String withName(int length) {
    return "{\"" + "n".repeat(length) + "\":1}";
  }

  private static Object overRest(String payload) {
    return Json.read(
        new ByteArrayInputStream(("{\"payload\":" + payload + "}").getBytes(UTF_8)), Request.class);
  }
}
