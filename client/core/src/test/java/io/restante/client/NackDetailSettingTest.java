package io.restante.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NackDetailSettingTest {
  private static final String TEXT = "java.io.IOException: Refused";

  @Test
  void theDefaultIsTheTextOfTheException() {
    assertThat(detail(Map.of(), Map.of())).isEqualTo(TEXT);
  }

  @Test
  void thePropertyOrTheVariableLeavesItOut() {
    assertThat(detail(Map.of("restante.nack-detail", "false"), Map.of())).isNull();
    assertThat(detail(Map.of(), Map.of("RESTANTE_NACK_DETAIL", "FALSE"))).isNull();
  }

  @Test
  void thePropertyTakesPrecedence() {
    assertThat(
            detail(Map.of("restante.nack-detail", "true"), Map.of("RESTANTE_NACK_DETAIL", "false")))
        .isEqualTo(TEXT);
  }

  @Test
  void aWrongValueIsRefused() {
    assertThatThrownBy(() -> detail(Map.of(), Map.of("RESTANTE_NACK_DETAIL", "flase")))
        .hasMessage("RESTANTE_NACK_DETAIL must be true or false.");
  }

  private static String detail(Map<String, String> properties, Map<String, String> variables) {
    return NackDetailSetting.read(properties::get, variables::get)
        .apply(new IOException("Refused"));
  }
}
