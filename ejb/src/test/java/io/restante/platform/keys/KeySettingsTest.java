package io.restante.platform.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.MapConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The key files with which a node does not start. New keys could not read the stored data. */
class KeySettingsTest {
  @TempDir private Path directory;

  @Test
  void missingFileIsRefusedWithAnInstruction() {
    assertThatThrownBy(() -> load(false))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("Setting restante.keys.file is \"" + file() + "\"")
        .hasMessageContaining("set restante.keys.create=true at the very first start to make one");
    assertThat(file()).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damagedFileIsRefusedAndNotChanged(boolean mayCreate) throws IOException {
    Files.writeString(file(), "{\"encryption\":{}}");

    assertThatThrownBy(() -> load(mayCreate))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("a readable key file of Restante");
    assertThat(file()).hasContent("{\"encryption\":{}}");
  }

  private KeyRing load(boolean mayCreate) {
    return new KeyRing(
        MapConfig.settings(
            Map.of(
                "restante.keys.file", file().toString(),
                "restante.keys.create", String.valueOf(mayCreate))));
  }

  private Path file() {
    return directory.resolve("keys.json");
  }
}
