package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;

import io.restante.server.Ports;
import io.restante.server.WildFlyServer;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The HAProxy in front of the nodes, and the commands of a rolling upgrade. */
final class Balancer implements AutoCloseable {

  static final String SECTION = "HAProxy in front of the nodes";

  private final Page page;
  private final Path directory;
  private final int httpPort = Ports.free();
  private final int httpsPort = Ports.free();
  private final Program proxy;

  /**
   * @param nodePorts the HTTP ports of node1 and node2
   * @param moreSections are appended to the configuration of the page
   */
  Balancer(Page page, Path directory, List<Integer> nodePorts, String moreSections)
      throws IOException {
    this.page = page;
    this.directory = directory;
    Path socket = directory.resolve("admin.sock");
    page.replace("bind :443", "bind 127.0.0.1:" + httpsPort);
    page.replace("bind 127.0.0.1:80", "bind 127.0.0.1:" + httpPort);
    page.replace("/etc/haproxy", directory.toString());
    page.replace("/run/haproxy/admin.sock", socket.toString());
    for (int i = 0; i < nodePorts.size(); i++) {
      page.replace("node%d.example:8080".formatted(i + 1), "127.0.0.1:" + nodePorts.get(i));
    }
    Files.writeString(directory.resolve("unavailable.json"), page.block(SECTION, 1));
    Program.shell(
        """
        cd '%s'
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=restante \\
          -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out certificate.pem
        cat certificate.pem key.pem > restante.pem
        """
            .formatted(directory));
    proxy = HaProxy.start(page.block(SECTION, 0) + moreSections, socket);
  }

  URI baseUri() {
    return URI.create("http://127.0.0.1:%d/restante/v1".formatted(httpPort));
  }

  URI tlsBaseUri() {
    return URI.create("https://127.0.0.1:%d/restante/v1".formatted(httpsPort));
  }

  /** Returns the TLS settings of a client that trusts the proxy. */
  SSLContext trust() throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    try (InputStream file = Files.newInputStream(directory.resolve("certificate.pem"))) {
      trusted.setCertificateEntry(
          "proxy", CertificateFactory.getInstance("X.509").generateCertificate(file));
    }
    TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
    managers.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, managers.getTrustManagers(), null);
    return context;
  }

  void drain(WildFlyServer node) {
    run(1, node);
  }

  void putBack(WildFlyServer node) {
    run(2, node);
  }

  void awaitUp(WildFlyServer node) {
    String up = "nodes,%s,UP".formatted(node.node());
    patiently().until(() -> run(0, node).lines().anyMatch(up::equals));
  }

  private String run(int command, WildFlyServer node) {
    return Program.shell(
        page.block("Rolling upgrade", command).replace("nodes/node1", "nodes/" + node.node()));
  }

  @Override
  public void close() {
    proxy.close();
  }
}
