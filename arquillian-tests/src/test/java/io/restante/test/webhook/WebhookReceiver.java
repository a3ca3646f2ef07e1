package io.restante.test.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.restante.test.mailbox.RestMailbox;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * An HTTP server that receives the calls of webhooks and pushes on this machine. It answers 204 by
 * default.
 */
public final class WebhookReceiver implements AutoCloseable {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final List<Call> calls = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private volatile HttpHandler answer = exchange -> exchange.sendResponseHeaders(204, -1);

  private WebhookReceiver(int port) throws IOException {
    server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  /** Starts a receiver on a free port of 127.0.0.1. */
  public static WebhookReceiver start() {
    return start(0);
  }

  public static WebhookReceiver start(int port) {
    try {
      return new WebhookReceiver(port);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A received call.
   *
   * @param hex the bytes of the body
   */
  public record Call(String path, String body, String hex, Headers headers) {
    public String header(String name) {
      return headers.getFirst(name);
    }

    public String event() {
      return header("Restante-Event");
    }

    public String timestamp() {
      return header("Restante-Timestamp");
    }

    public String signature() {
      return header("Restante-Signature");
    }

    /** Returns the signature that a push with this secret has, by Standard Webhooks. */
    public String pushSignature(String secret) throws GeneralSecurityException {
      byte[] key = Base64.getDecoder().decode(secret.replace("whsec_", ""));
      String signed = String.join(".", header("webhook-id"), header("webhook-timestamp"), body);
      return "v1," + Base64.getEncoder().encodeToString(hmac(key, signed));
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(text.getBytes(UTF_8));
    }

    /** Returns true if the signature is the HMAC of timestamp and body with this secret. */
    public boolean isSignedWith(String secret) {
      try {
        byte[] expected = hmac(secret.getBytes(UTF_8), timestamp() + "." + body);
        return signature().equals("v1=" + HexFormat.of().formatHex(expected));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Sets the answer to all later calls. */
  public WebhookReceiver answering(HttpHandler handler) {
    answer = handler;
    return this;
  }

  public WebhookReceiver answering(int status) {
    return answering(exchange -> exchange.sendResponseHeaders(status, -1));
  }

  /** Returns {@code http://127.0.0.1:PORT} with the path. */
  public String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  /**
   * Registers the path as the webhook of a mailbox, in the name of the caller of {@code mailbox}.
   * Returns the secret.
   */
  public String register(RestMailbox mailbox, String path) {
    return mailbox
        .caller()
        .put(mailbox.path() + "/webhook", Map.of("url", url(path)))
        .expect(201)
        .text("secret");
  }

  public List<Call> calls() {
    return List.copyOf(calls);
  }

  public List<Call> callsTo(String path) {
    return calls.stream().filter(call -> call.path().equals(path)).toList();
  }

  /** Waits until the path was called this many times. Returns all its calls. */
  public List<Call> awaitCalls(String path, int number) {
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> assertThat(callsTo(path)).hasSizeGreaterThanOrEqualTo(number));
    return callsTo(path);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      HttpHandler present = answer;
      byte[] body = exchange.getRequestBody().readAllBytes();
      calls.add(
          new Call(
              exchange.getRequestURI().toString(),
              new String(body, UTF_8),
              HexFormat.of().formatHex(body),
              exchange.getRequestHeaders()));
      // The handler may read the body again.
      exchange.setStreams(new ByteArrayInputStream(body), null);
      present.handle(exchange);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
