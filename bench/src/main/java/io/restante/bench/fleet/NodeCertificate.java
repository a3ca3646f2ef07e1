package io.restante.bench.fleet;

import io.restante.bench.PeerProcess;
import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** The self-signed certificate of the nodes of a fleet. It has an RSA key of 2,048 bits. */
final class NodeCertificate {
  /** The script {@code fleet.cli} has it too. */
  private static final String PASSWORD = "bench-only";

  private static final Path FILE =
      Path.of(System.getProperty("bench.directory", "target"), "node.p12").toAbsolutePath();

  /** WildFly's ports for management and HTTPS, 9990 and 8443, have the same offset. */
  private static final int HTTPS_BELOW_MANAGEMENT = 9990 - 8443;

  private NodeCertificate() {}

  static WildFlyServer.Builder addTo(WildFlyServer.Builder node) {
    if (!Files.exists(FILE)) {
      create();
    }
    return node.environment("BENCH_KEYSTORE", FILE.toString());
  }

  static URI address(WildFlyServer node) {
    return URI.create("https://localhost:" + (node.managementPort() - HTTPS_BELOW_MANAGEMENT));
  }

  static TrustManagerFactory trust() {
    try {
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(KeyStore.getInstance(FILE.toFile(), PASSWORD.toCharArray()));
      return trust;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the sockets of one client. Clients share no sessions, so each has a full handshake. */
  static SSLSocketFactory socketsOfOneClient(TrustManagerFactory trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void create() {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    ProcessBuilder command =
        new ProcessBuilder(
            keytool,
            "-genkeypair",
            "-keyalg",
            "RSA",
            "-keysize",
            "2048",
            "-validity",
            "3650",
            "-dname",
            "CN=localhost",
            "-keystore",
            FILE.toString(),
            "-storepass",
            PASSWORD);
    PeerProcess.start("keytool", FILE.resolveSibling("keytool.log"), command).awaitEnd();
  }
}
