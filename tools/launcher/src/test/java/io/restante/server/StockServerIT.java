package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Configures a stock WildFly, by the steps of docs/operations/own-wildfly.md. InstallPageIT has the
 * first start on a database, with the same scripts.
 */
@Tag("system")
class StockServerIT {

  private static final Duration LIMIT = StockServer.LIMIT;

  @TempDir Path directory;

  private StockServer server;
  private Map<String, String> environment;
  private String original;

  @BeforeEach
  void unpack() {
    server = new StockServer(directory);
    environment = server.environment;
    original = server.configuration();
  }

  @AfterEach
  void stop() {
    server.kill();
  }

  /**
   * Applies the scripts to the stopped server, then undoes and repeats them while it is running.
   */
  @Test
  void scriptsConfigureAndRestoreAStoppedAndARunningServer() throws Exception {
    SSLContext trust = certificate();
    environment.put("RESTANTE_DEFAULT_JMS", "true");
    environment.put("RESTANTE_LOCAL_JMS", "true");
    server.configure("apply");
    environment.remove("RESTANTE_DEFAULT_JMS");
    environment.remove("RESTANTE_LOCAL_JMS");
    assertThat(server.configuration()).contains("java:/artemis/ConnectionFactory");
    ServerPorts ports = server.ports;
    assertThatThrownBy(() -> server.configure("apply", "--shared"))
        .hasMessageContaining("applied without --shared");
    Neighbour neighbour = new Neighbour(server);
    server.startWithoutErrors();
    assertThat(neighbour.get("local"))
        .as("a remote view, and a factory on Artemis")
        .isEqualTo("hello");
    assertThat(neighbour.callRemotely()).containsExactly("ejb refused", "jms refused");
    neighbour.undeploy();
    assertThat(server.log())
        .contains("Bound Jakarta Connectors ConnectionFactory [java:/restante/");
    URI secure = URI.create("https://localhost:" + (8443 + ports.offset()) + "/restante/v1/");
    assertThat(statusAt(secure, trust)).as("without the EAR").isEqualTo(503);
    assertThat(answerTo("GET / HTTP/1.1\r\nHost: a\r\r\r", ports)).startsWith("HTTP/1.1 400");
    assertRunningServerIsNotChanged();

    String controller = server.controller();
    server.configure("undo", "--connect", controller);
    assertThat(server.configuration()).as("undone while it runs").isEqualTo(original);
    assertThat(server.home.resolve("modules/io/undertow/core/main/module.xml")).doesNotExist();

    environment.remove("RESTANTE_TLS_KEYSTORE");
    server.configure("apply", "--connect", controller);
    assertThat(server.configurationOfAnyNode())
        .as("applied while it runs: the same configuration as in all other tests")
        .isEqualTo(
            Files.readString(
                WildFlyHome.of(Distribution.current())
                    .configuration()
                    .resolve(WildFlyHome.CONFIG)));

    environment.put("RESTANTE_DEFAULT_JMS", "true");
    server.configure("apply", "--connect", controller);
    assertThat(server.configuration()).as("as the default for JMS").contains("java:/artemis/JmsXA");
  }

  /** A running server would overwrite the changes, so the script must refuse. */
  private void assertRunningServerIsNotChanged() {
    String before = server.configuration();
    for (String action : List.of("apply", "undo")) {
      assertThatThrownBy(() -> server.configure(action))
          .hasMessageContaining("ended with code 1")
          .hasMessageContaining("Run \"configure.sh " + action + " --connect\"");
    }
    assertThat(server.configuration()).isEqualTo(before);
  }

  /**
   * Without the variables of the certificate, only port 8443 is missing: Restante starts and waits
   * for its database. The test kills the server, so that its files are left behind.
   */
  @Test
  void serverStartsAndIsConfiguredWithoutTheVariablesOfItsCertificate() throws Exception {
    certificate();
    server.configure("apply");
    Path ear = server.home.resolve("standalone/deployments/restante.ear");
    Files.copy(Path.of(System.getProperty("restante.ear")), ear);
    environment.put("RESTANTE_DB_URL", "jdbc:mariadb://127.0.0.1:1/none");
    environment.put("RESTANTE_KEYS_FILE", directory.resolve("keys.json").toString());
    environment.put("RESTANTE_KEYS_CREATE", "true");
    environment.keySet().removeIf(name -> name.startsWith("RESTANTE_TLS_"));
    ServerPorts ports = server.ports;
    server.start();

    URI live = URI.create("http://localhost:" + ports.http() + "/restante/health/live");
    assertThat(Waiting.until(LIMIT, () -> Http.answers(live))).isTrue();
    assertThat(Ports.isFree(8443 + ports.offset())).as("port 8443 is not served").isTrue();
    assertThat(server.log()).contains("RESTANTE_TLS_KEYSTORE-is-not-set' does not exist");

    server.kill();
    Files.delete(ear);
    server.configure("undo");
    assertThat(server.configuration()).isEqualTo(original);
  }

  private static int statusAt(URI uri, SSLContext trust) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(LIMIT).build();
    HttpClient client = HttpClient.newBuilder().sslContext(trust).build();
    return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  /** Creates a key and a certificate for the server. Returns a context that trusts them. */
  private SSLContext certificate() throws IOException, GeneralSecurityException {
    Path file = directory.resolve("server.p12");
    String password = SecretFile.random();
    environment.put("RESTANTE_TLS_KEYSTORE", file.toString());
    environment.put("RESTANTE_TLS_PASSWORD", password);
    ServerProcess.start(
            "keytool",
            directory.resolve("keytool.log"),
            List.of(
                Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
                "-genkeypair",
                "-alias",
                "restante",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-ext",
                "SAN=dns:localhost",
                "-storetype",
                "PKCS12",
                "-keystore",
                file.toString(),
                "-storepass:env",
                "RESTANTE_TLS_PASSWORD"),
            directory,
            environment)
        .awaitSuccess(LIMIT);
    KeyStore certificates = KeyStore.getInstance(file.toFile(), password.toCharArray());
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("restante", certificates.getCertificate("restante"));
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private static String answerTo(String head, ServerPorts ports) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.http())) {
      socket.setSoTimeout((int) LIMIT.toMillis());
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
    }
  }
}
