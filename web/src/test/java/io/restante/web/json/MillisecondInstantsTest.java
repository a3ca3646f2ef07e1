package io.restante.web.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MillisecondInstantsTest {
  /** The first three seconds share an entry of the remembered ones. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-26T04:37:03.000Z",
        "2026-12-26T04:38:07.007Z",
        "2026-12-26T04:37:03.120Z",
        "1969-12-31T23:59:59.999Z"
      })
  void timeAlwaysHasThreeDigitsOfMilliseconds(String time) {
    assertThat(Json.write(Instant.parse(time).plusNanos(999_999)))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo('"' + time + '"');
  }
}
