package io.restante.identifier;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingNamesTest {

  @ParameterizedTest
  @CsvSource({
    "restante.push.alowed-hosts, restante.push.allowed-hosts",
    "restante.push.allowed.hosts, restante.push.allowed-hosts",
    "restante.db.url, RESTANTE_DB_URL"
  })
  void unknownSettingGetsTheNearestName(String name, String nearest) {
    assertThat(SettingNames.warnings(Stream.of(name), Map.of()))
        .containsExactly(
            "Restante has no setting %s. The nearest one is %s.".formatted(name, nearest));
  }

  @Test
  void unknownVariableGetsOneWarningWithoutItsValue() {
    assertThat(
            SettingNames.warnings(
                Stream.of("restante.admin.tokn", "restante.push.allowed.hosts"),
                Map.of("RESTANTE_ADMIN_TOKN", "secret", "RESTANTE_PUSH_ALLOWED_HOSTS", "a")))
        .containsExactly(
            "Restante has no variable RESTANTE_ADMIN_TOKN. The nearest one is RESTANTE_ADMIN_TOKEN.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jboss.node.name",
        "restante.peer.berlin.keystore-password",
        "restante.test.seed",
        "restante.clock.skip-comparisons"
      })
  void otherSettingsGetNoWarning(String name) {
    assertThat(SettingNames.warnings(Stream.of(name), Map.of())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PATH, /bin",
    "restante.push.allowed-hosts, a",
    "RESTANTE_PEER_BERLIN_TOKEN_FILE, /token",
    "RESTANTE_TEST_SERVER, server.zip",
    "RESTANTE_SERVICE_HOST, 127.0.0.1",
    "RESTANTE_PORT_8443_TCP_PROTO, tcp",
    "RESTANTE_PORT, tcp://127.0.0.1:8443"
  })
  void otherVariablesGetNoWarning(String name, String value) {
    assertThat(SettingNames.warnings(Stream.empty(), Map.of(name, value))).isEmpty();
  }

  /** If this fails, add the new name to {@code setting-names.txt}. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/operations/configuration.md",
        "docs/operations/install.md",
        "release/src/main/zip/deploy/environment.example",
        "client/spring/README.md",
        "client/messaging/README.md"
      })
  void knowsEachNameOfTheManual(String page) throws IOException {
    // The EAR and the metrics of the client are no settings.
    List<String> names =
        Pattern.compile("(?<=\\n\\| `)restante\\.(?!ear`|client\\.)[^`]+|RESTANTE_\\w*[A-Z]\\b")
            .matcher(Files.readString(Path.of("..", page)))
            .results()
            .map(name -> name.group().replaceAll("<\\w+>", "read"))
            .distinct()
            .toList();
    Map<String, String> variables =
        names.stream()
            .filter(name -> name.startsWith("RESTANTE_"))
            .collect(Collectors.toMap(name -> name, name -> "value"));

    assertThat(names).isNotEmpty();
    assertThat(SettingNames.warnings(names.stream(), Map.of())).isEmpty();
    assertThat(SettingNames.warnings(Stream.empty(), variables)).isEmpty();
  }
}
