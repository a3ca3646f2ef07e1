package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.amqp.peer.Frames;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.TestCertificate;
import io.restante.test.queue.RestQueue;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.qpid.jms.JmsConnectionExtensions;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only WebSocket or only TLS has, with Qpid JMS. */
@Tag("slow")
class TransportsIT {
  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void tokenOfTheWebSocketRequestNeedsNoLogin() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    for (String option : List.of("amqp.saslLayer=false", "amqp.saslMechanisms=ANONYMOUS")) {
      try (JMSContext jms = withHeader(TestServer.adminToken(), option).createContext()) {
        jms.createProducer().send(jms.createQueue(queue.name()), option);
      }
      assertThatThrownBy(
              () -> {
                try (Connection connection = withHeader("wrong", option).createConnection()) {
                  connection.start();
                }
              })
          .isInstanceOf(JMSException.class);
    }
    assertThat(queue.counter("storedMessages")).isEqualTo(2);
  }

  @Test
  void otherRequestsAreRefusedAndATextMessageEndsTheConnection() throws Exception {
    URI uri = TestServer.rootUri().resolve("amqp");
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpResponse<String> plain =
        http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    assertThat(plain.statusCode() + " " + plain.body()).startsWith("400 This path is for AMQP");

    WebSocket socket =
        http.newWebSocketBuilder()
            .subprotocols("binary", "amqp")
            .buildAsync(
                URI.create(uri.toString().replaceFirst("http", "ws")), new WebSocket.Listener() {})
            .get(20, TimeUnit.SECONDS);
    assertThat(socket.getSubprotocol()).isEqualTo("amqp");
    socket.sendText("AMQP", true).get(20, TimeUnit.SECONDS);
    await().until(socket::isInputClosed);
  }

  @Test
  void newConnectionGetsAChangedCertificate(@TempDir Path directory) throws Exception {
    Path served = TestServer.certificate().keystore();
    Path first = Files.copy(served, directory.resolve("first.p12"));
    Path second = TestCertificate.valid(directory, "localhost").keystore();
    try {
      Files.copy(second, served, StandardCopyOption.REPLACE_EXISTING);
      assertThatCode(() -> shakeHandsTrusting(second)).doesNotThrowAnyException();

      Files.writeString(served, "half a file");
      assertThatCode(() -> shakeHandsTrusting(second)).doesNotThrowAnyException();
    } finally {
      Files.copy(first, served, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private static void shakeHandsTrusting(Path keystore) throws Exception {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(KeyStore.getInstance(keystore.toFile(), TestCertificate.PASSWORD.toCharArray()));
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    try (SSLSocket socket =
        (SSLSocket) tls.getSocketFactory().createSocket("localhost", TestServer.amqpTlsPort())) {
      socket.setSoTimeout(20_000);
      socket.startHandshake();
    }
  }

  private JmsConnectionFactory withHeader(String token, String option) {
    JmsConnectionFactory factory = Jms.factory(Jms.Transport.WEBSOCKET, domain, null, option);
    factory.setUsername(null);
    factory.setExtension(
        JmsConnectionExtensions.HTTP_HEADERS_OVERRIDE.toString(),
        (connection, uri) -> Map.of("Authorization", "Bearer " + token));
    return factory;
  }

  @Test
  void refusedLoginEndsWithItsOutcome() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), TestServer.amqpPort())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(Frames.opening("wrong"));

      // The descriptor of sasl-outcome, and a list with the code auth.
      assertThat(HexFormat.of().formatHex(socket.getInputStream().readAllBytes()))
          .endsWith("005344c003015001");
    }
  }
}
