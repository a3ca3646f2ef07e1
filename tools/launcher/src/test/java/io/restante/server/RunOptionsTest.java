package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class RunOptionsTest {
  @Test
  void onlyASettingOfTheServerGetsAWarning() {
    Set<String> properties =
        Set.of("java.home", "restante.demo", "restante.data.dir", "restante.start-restored");

    assertThat(RunOptions.warnings(properties))
        .singleElement()
        .asString()
        .contains("RESTANTE_JAVA_OPTS=-Drestante.start-restored=");
  }
}
