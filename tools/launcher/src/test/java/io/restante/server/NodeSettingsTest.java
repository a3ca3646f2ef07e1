package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    assertThat(settings().listeners())
        .map(Listener::authority)
        .containsExactly("[::1]:8081", "[::1]:8444", "127.0.0.1:9991");
  }

  @Test
  void withACertificatePlainHttpIsOnLoopbackUnlessItHasAnAddress(@TempDir Path directory)
      throws Exception {
    variables.put("RESTANTE_BIND_ADDRESS", "0.0.0.0");
    variables.put("RESTANTE_TLS_KEYSTORE", keyStore(directory, "secret").toString());
    variables.put("RESTANTE_TLS_PASSWORD", "secret");

    assertThat(settings().serverArguments())
        .contains("-Djboss.bind.address=0.0.0.0", "-Djboss.bind.address.http=127.0.0.1");

    variables.put("RESTANTE_HTTP_ADDRESS", "0.0.0.0");
    assertThat(settings().serverArguments()).contains("-Djboss.bind.address.http=0.0.0.0");
  }

  private static Path keyStore(Path directory, String password) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("key", new SecretKeySpec(new byte[16], "AES"), password.toCharArray(), null);
    Path file = directory.resolve("server.p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password.toCharArray());
    }
    return file;
  }

  @Test
  void relativePathsBeginInTheCallersDirectory() {
    assertThat(settings().variables())
        .containsEntry("RESTANTE_KEYS_FILE", Path.of("keys.json").toAbsolutePath().toString());
  }

  @ParameterizedTest
  @CsvSource({
    "RESTANTE_DB_PASSWORD, '', Set RESTANTE_DB_PASSWORD.",
    "RESTANTE_DB_URL, mysql://127.0.0.1/restante, must begin with jdbc:mariadb:",
    "RESTANTE_DB_PASSWORD_FILE, password, Set only one of",
    "RESTANTE_ADMIN_TOKEN_FILE, missing, cannot read such a file",
    "RESTANTE_LOG_FORMAT, xml, must be one of",
    "RESTANTE_HTTPS_PORT, 65536, must be 1 to 65535",
    "RESTANTE_TLS_KEYSTORE, server.p12, Set RESTANTE_TLS_PASSWORD."
  })
  void wrongVariableIsExplained(String name, String value, String explanation) {
    variables.put(name, value);

    assertThatIllegalArgumentException()
        .isThrownBy(this::settings)
        .withMessageContaining(explanation);
  }

  @Test
  void longNamesHaveDifferentIdsThatTheTransactionManagerTakes() {
    assertThat(settings().transactionId()).isEqualTo("node1");
    variables.put("RESTANTE_NODE", "restante-production-europe-0");
    String first = settings().transactionId();
    variables.put("RESTANTE_NODE", "restante-production-europe-1");

    assertThat(settings().transactionId()).hasSize(23).isNotEqualTo(first);
    variables.put("RESTANTE_NODE", "n".repeat(129));
    assertThatIllegalArgumentException().isThrownBy(this::settings).withMessageContaining("128");
  }

  @ParameterizedTest
  @ValueSource(strings = {" pa$s#ü", " pa$s#ü\n", "\uFEFF pa$s#ü\r\n\r\n"})
  void secretIsTheLineOfItsFile(String content, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("password"), content);
    variables.remove("RESTANTE_DB_PASSWORD");
    variables.put("RESTANTE_DB_PASSWORD_FILE", file.toString());

    assertThat(settings().variables()).containsEntry("RESTANTE_DB_PASSWORD", " pa$s#ü");
  }

  @Test
  void addressesOfKubernetesServicesAreNoPorts() {
    variables.put("RESTANTE_AMQP_PORT", "tcp://10.0.0.7:5672");
    variables.put("RESTANTE_HTTP_PORT", "tcp://10.0.0.8:80");

    assertThat(settings().variables()).doesNotContainKey("RESTANTE_AMQP_PORT");
    assertThat(settings().listeners().get(0).port()).isEqualTo(8080);
  }

  @ParameterizedTest
  @CsvSource({
    "RESTANTE_JAVA_OPTS, -XX:ActiveProcessorCount=1 -XX:+UseGCOverheadLimit, true",
    "RESTANTE_JAVA_OPTS, -Dmail=a@example.org -XX:+UseMaximumCompactionOnSystemGC, true",
    "RESTANTE_JAVA_OPTS, -Xss1m -XX:+UseZGC, false",
    "RESTANTE_JAVA_OPTS, @/etc/restante/jvm-options, false",
    "JBOSS_JAVA_SIZING, -Xmx2g -XX:+UseParallelGC, false",
    "JAVA_TOOL_OPTIONS, -XX:+UseSerialGC, false"
  })
  void collectorIsG1UnlessTheOperatorChooses(String variable, String options, boolean g1) {
    variables.put(variable, options);

    assertThat(settings().javaOptions().contains("-XX:+UseG1GC")).isEqualTo(g1);
  }

  private NodeSettings settings() {
    return new NodeSettings(variables, List.of());
  }
}
