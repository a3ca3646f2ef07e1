package io.restante.access.service;

import static io.restante.platform.config.Injection.inject;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.MapConfig;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdministratorBootstrapTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"rst_swordfish", "rst_swordfish0123456789", "swordfish-without-the-prefix"})
  void weakTokenIsRefusedAndNotShown(String token) {
    assertThatThrownBy(() -> configure(token))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("Setting restante.admin.token is")
        .hasMessageContaining("at least 20 random characters")
        .hasMessageNotContaining("swordfish")
        .hasNoCause();
  }

  @Test
  void twentyCharactersAfterThePrefixAreEnough() {
    assertThatCode(() -> configure("rst_swordfish01234567890")).doesNotThrowAnyException();
  }

  private static void configure(String token) {
    inject(new AdministratorBootstrap(), MapConfig.settings(Map.of("restante.admin.token", token)))
        .configure();
  }
}
