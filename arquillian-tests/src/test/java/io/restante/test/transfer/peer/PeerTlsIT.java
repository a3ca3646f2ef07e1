package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.proxy.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The certificates of a peer and of its client. A peer that is not trusted never gets the token.
 */
@Tag("thorough")
class PeerTlsIT extends PeerCase {
  @TempDir private static Path directory;
  private static TestCertificate localhost;
  private static TestCertificate other;

  @BeforeAll
  static void createCertificates() throws Exception {
    localhost = TestCertificate.valid(directory, "localhost");
    other = TestCertificate.valid(directory, "other.example");
  }

  @Test
  void certificateIsRefusedUntilItIsTrusted() throws Exception {
    connect(FaultProxy.to(TestServer.baseUri(), localhost.serving()));
    requireRefused("TLS_FAILED");

    peer.set("trust", localhost.pem()).apply();

    requireRecovery();
  }

  @Test
  @Tag("slow")
  void certificateOfAnotherAuthorityIsRefusedUntilItIsAppendedToTheFile() throws Exception {
    Path trust = Files.copy(other.pem(), directory.resolve("trust.pem"));
    connect(FaultProxy.to(TestServer.baseUri(), localhost.serving()));
    peer.set("trust", trust).apply();
    requireRefused("TLS_FAILED");

    Files.write(trust, Files.readAllBytes(localhost.pem()), StandardOpenOption.APPEND);

    requireRecovery();
  }

  @Test
  @Tag("slow")
  void expiredCertificateIsRefused() throws Exception {
    TestCertificate expired = TestCertificate.expired(directory, "localhost");
    connect(expired.serving(), expired);

    requireRefused("TLS_FAILED");
  }

  @Test
  void certificateForAnotherHostIsRefused() throws Exception {
    connect(other.serving(), other);

    requireRefused("TLS_NAME_MISMATCH");
  }

  @Test
  @Tag("slow")
  void peerThatRequiresAClientCertificateGetsIt() throws Exception {
    connect(localhost.servingOnly(other), localhost);
    // With TLS 1.3, the handshake of the client is complete before the server refuses it.
    requireRefused("TLS_FAILED", "CONNECTION_FAILED");

    peer.set("keystore-password", TestCertificate.PASSWORD)
        .set("keystore", other.keystore())
        .apply();

    requireRecovery();
  }

  private void connect(HttpsConfigurator tls, TestCertificate trusted) throws IOException {
    connect(FaultProxy.to(TestServer.baseUri(), tls));
    peer.set("trust", trusted.pem()).apply();
  }

  private void requireRefused(String... codes) {
    assertThat(codeOfFirstBatch()).isIn(List.of(codes));
    assertThat(proxy.requests()).isZero();
  }
}
