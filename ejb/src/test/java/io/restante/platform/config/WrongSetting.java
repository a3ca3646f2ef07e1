package io.restante.platform.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.function.Consumer;

/**
 * A value that a setting must not have.
 *
 * @param allowed a part of the text that says which values are right
 */
public record WrongSetting(String key, String value, String allowed) {

  /** Requires that the reader refuses the value, and names the setting and the right values. */
  public void requireRefusedBy(Consumer<SettingsReader> reader) {
    assertThatThrownBy(() -> reader.accept(MapConfig.settings(Map.of(key, value))))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("Setting " + key + " is \"" + value + "\"; allowed is ")
        .hasMessageContaining(allowed);
  }
}
