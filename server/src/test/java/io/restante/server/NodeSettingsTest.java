package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSettingsTest {

  private final Map<String, String> variables =
      new HashMap<>(
          Map.of(
              "RESTANTE_DB_URL", "jdbc:mariadb://127.0.0.1/restante",
              "RESTANTE_DB_PASSWORD", "secret",
              "RESTANTE_NODE", "node1",
              "RESTANTE_KEYS_FILE", "keys.json",
              "RESTANTE_DATA_DIR", "data"));

  @Test
  void eachPortHasItsVariableAndManagementStaysOnLoopback() {
    variables.put("RESTANTE_BIND_ADDRESS", "::1");
    variables.put("RESTANTE_HTTP_PORT", " 8081 ");
    variables.put("RESTANTE_HTTPS_PORT", "8444");
    variables.put("RESTANTE_MANAGEMENT_PORT", "9991");

    assertThat(new NodeSettings(variables).listeners())
        .map(Listener::authority)
        .containsExactly("[::1]:8081", "[::1]:8444", "127.0.0.1:9991");
  }

  @Test
  void relativePathsBeginInTheCallersDirectory() {
    assertThat(new NodeSettings(variables).variables())
        .containsEntry("RESTANTE_KEYS_FILE", Path.of("keys.json").toAbsolutePath().toString());
  }

  @ParameterizedTest
  @CsvSource({
    "RESTANTE_DB_PASSWORD, '', Set RESTANTE_DB_PASSWORD.",
    "RESTANTE_DB_URL, mysql://127.0.0.1/restante, must begin with jdbc:mariadb:",
    "RESTANTE_NODE, a-name-with-twenty-four-b, at most 23 bytes",
    "RESTANTE_HTTPS_PORT, 65536, must be 1 to 65535",
    "RESTANTE_TLS_KEYSTORE, server.p12, Set RESTANTE_TLS_PASSWORD."
  })
  void wrongVariableIsExplained(String name, String value, String explanation) {
    variables.put(name, value);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new NodeSettings(variables))
        .withMessageContaining(explanation);
  }
}
