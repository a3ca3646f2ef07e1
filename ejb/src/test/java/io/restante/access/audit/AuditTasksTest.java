package io.restante.access.audit;

import io.restante.platform.config.WrongSetting;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditTasksTest {
  @ParameterizedTest
  @ValueSource(strings = {"PT1H", "P36501D", "1 year"})
  void wrongRetentionIsRefusedWhenTheTaskIsCreated(String value) {
    new WrongSetting("restante.audit.retention", value, "PT24H to PT876000H")
        .requireRefusedBy(settings -> new AuditTasks().prune(null, settings));
  }
}
