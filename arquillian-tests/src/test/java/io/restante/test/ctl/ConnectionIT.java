package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsServer;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.proxy.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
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
  void contextNamesAServerAndKeepsItsTokenFromOthers() throws IOException {
    TestDomain domain = TestDomain.newDomain();
    Path file = directory.resolve("contexts.json");
    Ctl.of(domain, directory)
        .with("RESTANTE_CONTEXTS_FILE", file.toString())
        .ok("context add live");
    Ctl ctl = Ctl.in(directory).with("RESTANTE_CONTEXTS_FILE", file.toString());

    assertThat(ctl.run("list queues").expect(2).err()).contains("No server is known");
    ctl.ok("--context live create queue hello");
    ctl.ok("context use live");

    assertThat(ctl.json("show queue hello").path("domain").asText()).isEqualTo(domain.domain());
    assertThat(ctl.ok("context list")).contains("live").doesNotContain(TestServer.adminToken());
    assertThat(Files.getPosixFilePermissions(file)).hasSize(2);
    // The token of a context goes to no other server.
    ctl.run("list queues --url " + TestServer.baseUri()).expect(2);
    assertThat(ctl.run("status -d nope").expect(4).err()).contains("nope");
    assertThat(ctl.run("--context liv status").expect(2).err()).contains("Did you mean live?");
    ctl.ok("context delete live");
    ctl.run("list queues").expect(2);
  }

  @Test
  void writesWhoseAnswersAreLostHappenOnce() throws IOException {
    TestDomain domain = TestDomain.newDomain();
    Ctl direct = Ctl.of(domain, directory);
    direct.ok("create queue hello");
    try (FaultProxy proxy = FaultProxy.to(TestServer.baseUri())) {
      Ctl ctl = direct.with("RESTANTE_URL", proxy.uri().toString());

      proxy.next(Fault.CUT_AFTER_ANSWER);
      ctl.ok("send hello 1");
      direct.ok("send hello 2");
      proxy.next(Fault.CUT_AFTER_ANSWER, Fault.NONE, Fault.CUT_AFTER_ANSWER);
      Ctl.Result received = ctl.run("receive hello").expect(0);

      assertThat(proxy.unusedFaults()).isEmpty();
      assertThat(received.out()).isEqualTo("1\n");
      assertThat(received.err()).contains("Trying again").doesNotContain("second delivery");
    }
    assertThat(direct.json("show queue hello").path("storedMessages").asInt()).isOne();
  }

  @Test
  @Tag("slow")
  void applyWaitsForARateLimit() {
    TestDomain domain = TestDomain.newDomain();
    Ctl ctl =
        Ctl.of(domain, directory).with("RESTANTE_TOKEN", domain.principalWith("admin").token());
    try (LiveSettings settings = TestServer.settings()) {
      settings
          .set("restante.ratelimit.write.per-minute", "60")
          .set("restante.ratelimit.write.burst", "1")
          .apply();

      assertThat(
              ctl.reading("domains: {" + domain.domain() + ": {queues: {a: , b: }}}").ok("apply -"))
          .endsWith("Made 2 changes.\n");
    }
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
