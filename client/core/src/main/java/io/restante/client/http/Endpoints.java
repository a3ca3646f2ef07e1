package io.restante.client.http;

import io.restante.client.error.RestanteClientException;
import io.restante.client.error.TransientFailureException;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.json.JsonObject;
import io.restante.error.ErrorCode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLHandshakeException;

/**
 * The nodes of an installation. Sends single attempts to one of them, and to the next one after
 * that node has failed.
 */
public final class Endpoints {
  /**
   * By this name, a server tells this client from earlier ones. Unpacked classes have no version.
   */
  private static final String USER_AGENT =
      "restante-client/"
          + Objects.toString(Endpoints.class.getPackage().getImplementationVersion(), "unknown");

  static final String TIMEOUT = "TIMEOUT";

  private static final String USUAL_PATH = "/restante/v1";

  /** With these statuses, a server or proxy has not passed the request to Restante. */
  private static final Set<Integer> NO_ROUTE = Set.of(404, 405);

  /**
   * With these statuses, a server or proxy refuses the size of the body, the URL or the headers.
   */
  private static final Set<Integer> TOO_LARGE = Set.of(413, 414, 431);

  private final List<String> urls;
  private final Supplier<String> token;
  private final HttpClient http;
  private final AtomicInteger current = new AtomicInteger();
  private volatile boolean hasSucceeded;
  private volatile ServerTime serverTime;

  /**
   * The time of an attempt.
   *
   * @param deadline by {@link System#nanoTime}. The body of the answer can move it
   * @param silence the longest pause in a body that has moved the deadline
   */
  record Limit(long deadline, Duration silence) {}

  private record Answer(HttpResponse<String> http, Duration download) {}

  public Endpoints(List<String> urls, Supplier<String> token, HttpClient http) {
    this.urls = List.copyOf(urls);
    this.token = token;
    this.http = http;
  }

  int count() {
    return urls.size();
  }

  /**
   * Makes one attempt.
   *
   * @param stream takes an answer with server-sent events; or null
   */
  Response send(Request request, String key, Limit limit, EventStream stream)
      throws InterruptedException {
    int used = current.get();
    HttpRequest attempt =
        request
            .toHttp(urls.get(used), key)
            .header("Authorization", authorization())
            .setHeader("User-Agent", USER_AGENT)
            .timeout(until(limit.deadline()))
            .build();
    long askedNanos = System.nanoTime();
    long askedMillis = System.currentTimeMillis();
    try {
      Response response = read(request, exchange(attempt, key, limit, stream), key);
      response.date().ifPresent(date -> serverTime = new ServerTime(date, askedNanos, askedMillis));
      hasSucceeded = true;
      return response;
    } catch (RestanteClientException failure) {
      if (failure.code() == null || failure.code() == ErrorCode.UNAVAILABLE) {
        current.compareAndSet(used, (used + 1) % urls.size());
      }
      throw failure;
    }
  }

  /**
   * Returns true if a retry would not help, because the endpoints have a wrong path. A node that
   * starts also answers 404, so the usual path is never wrong, and neither is one that has worked.
   */
  boolean isWrongPath(RestanteClientException failure) {
    return !hasSucceeded
        && NO_ROUTE.stream().anyMatch(status -> failure.codeName().equals("HTTP_" + status))
        && urls.stream().noneMatch(url -> url.endsWith(USUAL_PATH));
  }

  /** See {@link Transport#mayHavePassed}. */
  boolean mayHavePassed(Instant time) {
    ServerTime known = serverTime;
    return !time.isAfter(known == null ? Instant.now() : known.latest());
  }

  static JsonObject problem(String code, String detail) {
    return JsonObject.of("code", code).with("detail", detail).with("retryable", true);
  }

  private Answer exchange(HttpRequest attempt, String key, Limit limit, EventStream stream)
      throws InterruptedException {
    String node = attempt.uri().getAuthority();
    AtomicLong headersAt = new AtomicLong();
    try {
      HttpResponse<String> answer =
          http.send(
              attempt,
              head -> {
                headersAt.set(System.nanoTime());
                return stream != null && EventStream.isAnnouncedBy(head)
                    ? stream
                    : new BoundedBody(limit.deadline(), limit.silence());
              });
      return new Answer(answer, Duration.ofNanos(System.nanoTime() - headersAt.get()));
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw new TransientFailureException(
          problem("CONNECT_FAILED", node + " accepts no connection."), e);
    } catch (SSLHandshakeException e) {
      throw new TransientFailureException(
          problem(
              "TLS_FAILED",
              "The TLS handshake with " + node + " has failed. Check the certificates."),
          e);
    } catch (IOException e) {
      boolean late = e instanceof HttpTimeoutException || System.nanoTime() - limit.deadline() >= 0;
      throw new UnknownOutcomeException(
          late
              ? problem(TIMEOUT, node + " has not answered in time.")
              : problem("CONNECTION_FAILED", "The connection to " + node + " is broken."),
          key,
          e);
    }
  }

  private Response read(Request request, Answer received, String key) {
    HttpResponse<String> answer = received.http();
    int status = answer.statusCode();
    // Only an erasure answers 202 without a body. For other requests, that would be a proxy.
    boolean isErasure =
        status == 202 && answer.request().method().equals("DELETE") && answer.body().isEmpty();
    Optional<JsonObject> body =
        status == 204 || isErasure ? Optional.of(JsonObject.EMPTY) : parse(answer.body());
    if (request.isSuccess(status) && body.isPresent()) {
      if (!ExpectedFields.areIn(body.get(), request.route())) {
        throw new UnknownOutcomeException(
            problem("BAD_RESPONSE", "The answer is not from Restante. Check the proxies."),
            key,
            null);
      }
      return new Response(status, answer.headers(), body.get(), received.download());
    }
    Long retryAfter =
        answer
            .headers()
            .firstValue("Retry-After")
            .filter(seconds -> seconds.matches("[0-9]{1,9}"))
            .map(Long::valueOf)
            .orElse(null);
    Optional<JsonObject> ofRestante =
        body.filter(json -> json.has("code") && json.has("retryable"));
    JsonObject problem =
        ofRestante
            .map(json -> explained(json, request))
            .orElseGet(() -> ofProxy(status))
            .with("retryAfterSeconds", retryAfter);
    RestanteClientException failure = RestanteClientException.of(problem);
    boolean mayBeDone =
        (ofRestante.isEmpty() && !NO_ROUTE.contains(status) && !TOO_LARGE.contains(status))
            || failure.code() == ErrorCode.UNKNOWN_OUTCOME
            || failure.code() == ErrorCode.INTERNAL
            || failure.code() == ErrorCode.IDEMPOTENCY_IN_PROGRESS;
    throw mayBeDone ? new UnknownOutcomeException(problem, key, null) : failure;
  }

  private static JsonObject ofProxy(int status) {
    if (TOO_LARGE.contains(status)) {
      return JsonObject.of("code", "HTTP_" + status)
          .with(
              "detail",
              "The request is too large for a proxy or the HTTP server."
                  + " Send less, or raise the limit there.")
          .with("retryable", false);
    }
    return problem(
        "HTTP_" + status,
        "The answer is not from Restante. Check that the endpoint ends in /restante/v1, and check"
            + " its proxies.");
  }

  /** The server gives the same answer for all that is missing or hidden. */
  private JsonObject explained(JsonObject problem, Request request) {
    if (!problem.text("code").equals(ErrorCode.NOT_FOUND.name())) {
      return problem;
    }
    boolean pathIsRight = hasSucceeded || urls.stream().anyMatch(url -> url.endsWith(USUAL_PATH));
    return problem.with(
        "detail",
        "%s The request was for %s. Check that it was created, and that you have a grant on it.%s"
            .formatted(
                problem.text("detail"),
                request.resource(),
                pathIsRight ? "" : " Check that the endpoint ends in /restante/v1."));
  }

  private static Optional<JsonObject> parse(String body) {
    try {
      return Optional.of(JsonObject.parse(body));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** See {@link Transport#tokenHash}. */
  Optional<String> tokenHash() {
    try {
      byte[] header = authorization().getBytes(StandardCharsets.US_ASCII);
      return Optional.of(
          HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(header)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("The JDK lacks SHA-256.", e);
    } catch (RuntimeException noToken) {
      return Optional.empty();
    }
  }

  /** Checks the token here, because the JDK would quote it in its exception. */
  private String authorization() {
    String secret = Objects.requireNonNullElse(token.get(), "").strip();
    if (secret.isEmpty() || !secret.chars().allMatch(c -> c > ' ' && c <= '~')) {
      throw new IllegalStateException(
          "The token of the Restante client is absent or malformed. Check its supplier.");
    }
    return "Bearer " + secret;
  }

  private static Duration until(long deadline) {
    return Duration.ofNanos(Math.max(1, deadline - System.nanoTime()));
  }
}
