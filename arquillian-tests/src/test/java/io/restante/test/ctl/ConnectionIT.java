package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.TestCertificate;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How restantectl reaches a server, and what it says if it cannot. */
class ConnectionIT {
  @TempDir Path directory;

  @Test
  void addressOfTheServerIsEnoughAndAWrongPathIsNamed() {
    URI origin = TestServer.baseUri().resolve("/");
    Ctl ctl = Ctl.at(origin, TestServer.adminToken(), directory);

    assertThat(ctl.ok("keys")).contains("PRIMARY");
    assertThat(ctl.run("keys --url " + origin + "other").expect(3).err())
        .contains("not from Restante");
  }

  @Test
  @Tag("slow")
  void certificateIsTrustedOnlyWithTheCaFileAndAStoppedServerIsUnreachable() throws Exception {
    TestCertificate certificate = TestCertificate.valid(directory, "localhost");
    HttpsServer proxy =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.setHttpsConfigurator(certificate.serving());
    proxy.createContext(
        "/restante/v1/admin/encryption",
        exchange -> {
          byte[] answer = RestClient.admin().get("/admin/encryption").bytes();
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    proxy.start();
    Ctl ctl =
        Ctl.at(
            URI.create("https://localhost:" + proxy.getAddress().getPort()), "rst_test", directory);
    try {
      assertThat(ctl.run("keys").expect(3).err()).contains("TLS_FAILED", "--ca-file");
      assertThat(ctl.ok("keys --ca-file", certificate.pem().toString())).contains("PRIMARY");
    } finally {
      proxy.stop(0);
    }

    assertThat(ctl.run("status").expect(3).err()).contains("accepts no connection", "RESTANTE_URL");
  }
}
