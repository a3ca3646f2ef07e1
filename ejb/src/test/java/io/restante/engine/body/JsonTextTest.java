package io.restante.engine.body;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ValidationFailedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTextTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "1 2", "\"\\ud800\"", "{\"\\udfff\":1}", "[\"\ud83d\"]"})
  void textThatIsNotOneValidJsonValueIsRefused(String text) {
    assertThatThrownBy(() -> JsonText.require("payload", text))
        .isInstanceOf(ValidationFailedException.class)
        .hasMessageStartingWith("payload must be ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "\"\"", "{\"\ud83d\udce6\":\"\\ud83d\\udce6\"}"})
  void jsonValuesAreAccepted(String text) {
    assertThatNoException().isThrownBy(() -> JsonText.require("payload", text));
  }
}
