package io.restante.test.failover;

import io.restante.server.EmbeddedMariaDb;
import io.restante.server.Ports;
import io.restante.test.harness.Program;
import io.restante.test.harness.RestClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** A node that {@code bin/restante run} of the server zip starts, with TLS and AMQP. */
final class ZipNode implements AutoCloseable {
  final int httpPort = Ports.free();
  final int httpsPort = Ports.free();
  final int amqpPort = Ports.free();
  final int amqpTlsPort = Ports.free();

  private final String adminToken = "rst_" + UUID.randomUUID().toString().replace("-", "");
  private final Path directory;
  private final EmbeddedMariaDb database;
  private Program launcher;

  ZipNode(Path directory) {
    this.directory = directory;
    database = EmbeddedMariaDb.in(directory.resolve("mariadb")).bufferPool("64M").build();
  }

  /** Starts the node with the certificate that {@link Balancer} has left in the directory. */
  void start(Map<String, String> settings) throws IOException {
    Program.shell(
        """
        cd '%s'
        unzip -q '%s'
        mv restante-server-* zip
        openssl pkcs12 -export -inkey key.pem -in certificate.pem -passout pass:secret -out node.p12
        """
            .formatted(directory, System.getProperty("restante.zip")));
    database.start();
    Map<String, String> variables = new HashMap<>(database.serverEnvironment());
    variables.putAll(settings);
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("RESTANTE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m");
    variables.put("RESTANTE_NODE", "node1");
    variables.put("RESTANTE_DATA_DIR", Files.createDirectory(directory.resolve("data")).toString());
    variables.put("RESTANTE_KEYS_FILE", directory.resolve("keys.json").toString());
    variables.put("RESTANTE_KEYS_CREATE", "true");
    variables.put("RESTANTE_ADMIN_TOKEN", adminToken);
    variables.put("RESTANTE_TLS_KEYSTORE", directory.resolve("node.p12").toString());
    variables.put("RESTANTE_TLS_PASSWORD", "secret");
    variables.put("RESTANTE_HTTP_PORT", Integer.toString(httpPort));
    variables.put("RESTANTE_HTTPS_PORT", Integer.toString(httpsPort));
    variables.put("RESTANTE_MANAGEMENT_PORT", Integer.toString(Ports.free()));
    variables.put("RESTANTE_AMQP_WEBSOCKET", "true");
    variables.put("RESTANTE_AMQP_PORT", Integer.toString(amqpPort));
    variables.put("RESTANTE_AMQP_TLS_PORT", Integer.toString(amqpTlsPort));
    launcher =
        Program.of(directory.resolve("zip/bin/restante").toString(), "run")
            .variables(variables)
            .output(directory.resolve("node.log"))
            .start();
    launcher.awaitThat(() -> log().contains("started on node1"));
  }

  URI baseUri() {
    return URI.create("http://127.0.0.1:%d/restante/v1".formatted(httpPort));
  }

  RestClient admin() {
    return RestClient.at(baseUri()).withToken(adminToken);
  }

  String log() {
    return launcher.output();
  }

  @Override
  public void close() {
    try {
      if (launcher != null) {
        launcher.stop();
      }
    } finally {
      database.kill();
    }
  }
}
