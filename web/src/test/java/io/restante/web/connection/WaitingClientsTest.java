package io.restante.web.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.web.request.ClientPresence;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import io.undertow.servlet.Servlets;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.DeploymentManager;
import io.undertow.servlet.util.ImmediateInstanceFactory;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xnio.Options;

/** Clients that wait and clients that have failed, on an Undertow with short timeouts. */
@Tag("thorough")
class WaitingClientsTest {
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int PAUSE_MILLIS = TIMEOUT_MILLIS + 500;
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** Ends the test of a connection that stays open, because pings keep arriving on it. */
  private static final int MAX_BYTES = 500;

  private Undertow server;

  /** Probes its client, and writes the result after each pause. The query has their number. */
  private static final class Pausing extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) {
      AsyncContext context = request.startAsync();
      context.setTimeout(0);
      write(context, ClientPresence.current(), Integer.parseInt(request.getQueryString()));
    }

    private static void write(AsyncContext context, ClientPresence presence, int pauses) {
      try {
        context.getResponse().getOutputStream().print(presence.isThere() ? "there " : "gone ");
        context.getResponse().flushBuffer();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (pauses == 0) {
        context.complete();
      } else {
        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
            .execute(() -> write(context, presence, pauses - 1));
      }
    }
  }

  @BeforeEach
  void start() throws ServletException {
    DeploymentInfo application =
        Servlets.deployment()
            .setClassLoader(getClass().getClassLoader())
            .setContextPath("/")
            .setDeploymentName("pausing")
            .addServlet(
                Servlets.servlet(
                        "pausing", Pausing.class, new ImmediateInstanceFactory<>(new Pausing()))
                    .setAsyncSupported(true)
                    .addMapping("/*"));
    // Undertow also finds the other extensions of the module, whose handlers need beans.
    application.addServletExtension(
        (same, context) -> {
          same.getInitialHandlerChainWrappers().clear();
          new SlowClients().handleDeployment(same, context);
        });
    DeploymentManager deployment = Servlets.newContainer().addDeployment(application);
    deployment.deploy();
    server =
        Undertow.builder()
            .addHttpListener(0, "localhost")
            .setServerOption(UndertowOptions.ENABLE_HTTP2, true)
            .setSocketOption(Options.READ_TIMEOUT, TIMEOUT_MILLIS)
            .setSocketOption(Options.WRITE_TIMEOUT, TIMEOUT_MILLIS)
            .setHandler(deployment.start())
            .build();
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop();
  }

  @Test
  void responsesOutlastPausesAndProbes() throws Exception {
    List<CompletableFuture<HttpResponse<String>>> responses = new ArrayList<>();
    for (HttpClient.Version version : HttpClient.Version.values()) {
      HttpClient client = HttpClient.newBuilder().version(version).build();
      assertThat(client.send(request(0).build(), BodyHandlers.discarding()).version())
          .isEqualTo(version);
      responses.add(client.sendAsync(request(2).build(), BodyHandlers.ofString()));
    }

    assertThat(responses)
        .allSatisfy(
            response ->
                assertThat(response.thenApply(HttpResponse::body))
                    .succeedsWithin(LIMIT)
                    .isEqualTo("there there there "));
  }

  /** The timeout for a connection without a request is a minute, so it closes none of these. */
  @Test
  void silentClientsLoseTheirConnections() throws IOException {
    String head = "%s /?0 HTTP/1.1\r\nHost: localhost\r\nAuthorization: any\r\n%s\r\n";
    // The preface, empty settings, and the headers of GET /?99 with the authority "h".
    String http2 =
        "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
            + new String(
                HexFormat.of()
                    .parseHex(
                        "000000040000000000" + "00000b010500000001" + "828604042f3f3939010168"),
                ISO_8859_1);
    try (Socket afterProbe = send(head.formatted("GET", ""));
        Socket withoutBody = send(head.formatted("POST", "Content-Length: 9\r\n"));
        Socket withoutPong = send(http2)) {
      assertThat(readUntilClosed(afterProbe)).contains("there");
      assertThat(readUntilClosed(withoutBody)).doesNotContain("there");
      assertThat(readUntilClosed(withoutPong)).contains("there", "\0\0\10\6");
    }
  }

  private HttpRequest.Builder request(int pauses) {
    return HttpRequest.newBuilder(URI.create("http://localhost:%d/?%d".formatted(port(), pauses)))
        .header("Authorization", "any")
        .timeout(LIMIT);
  }

  private Socket send(String bytes) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    return socket;
  }

  private static String readUntilClosed(Socket socket) throws IOException {
    socket.setSoTimeout((int) LIMIT.toMillis());
    byte[] bytes = socket.getInputStream().readNBytes(MAX_BYTES);
    assertThat(bytes).as("all bytes of a connection that is closed").hasSizeLessThan(MAX_BYTES);
    return new String(bytes, ISO_8859_1);
  }

  private int port() {
    return ((InetSocketAddress) server.getListenerInfo().get(0).getAddress()).getPort();
  }
}
