package io.restante.engine.idempotency;

import io.restante.platform.config.WrongSetting;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdempotencyConfigTest {
  @ParameterizedTest
  @ValueSource(strings = {"PT23H", "P31D", "1 day"})
  void wrongRetentionIsRefusedAndNamed(String value) {
    new WrongSetting("restante.idempotency.retention", value, "PT24H to PT720H")
        .requireRefusedBy(new IdempotencyConfig.Reader()::read);
  }
}
