package io.restante.platform.database.migration;

import static io.restante.platform.config.Injection.inject;

import io.restante.platform.config.WrongSetting;
import org.junit.jupiter.api.Test;

class SchemaMigrationTest {
  @Test
  void wrongSwitchIsRefusedWithoutADatabase() {
    new WrongSetting("restante.db.migrate", "never", "true or false")
        .requireRefusedBy(settings -> inject(new SchemaMigration(), settings).configure());
  }
}
