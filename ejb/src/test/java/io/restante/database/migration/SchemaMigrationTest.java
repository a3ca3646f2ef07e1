package io.restante.database.migration;

import static io.restante.config.Injection.inject;

import io.restante.config.WrongSetting;
import org.junit.jupiter.api.Test;

class SchemaMigrationTest {
  @Test
  void wrongSwitchIsRefusedWithoutADatabase() {
    new WrongSetting("restante.db.migrate", "never", "true or false")
        .requireRefusedBy(settings -> inject(new SchemaMigration(), settings).configure());
  }
}
