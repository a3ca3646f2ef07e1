package io.restante.test.harness;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An immutable REST client for one principal: {@code RestClient.as(token).with("Idempotency-Key",
 * "k1").post("/domains/main", "{}")}. Paths begin with a slash and are relative to the base URI.
 * The caller escapes special characters in them.
 *
 * <p>A body that is a {@code String} or a {@code byte[]} is sent unchanged. Other bodies, such as a
 * map, a record or a {@code JsonNode}, are written as JSON.
 */
public final class RestClient {

  static final ObjectMapper JSON =
      new ObjectMapper(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(32 << 20).build())
                  .build())
          .registerModule(new JavaTimeModule())
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);

  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(LIMIT).build();

  /** A request that was sent, and its answer. */
  public record Call(
      String method, String path, Map<String, String> headers, String body, Reply reply) {}

  private final Supplier<URI> base;
  private final Map<String, String> headers;
  private final Consumer<Call> observer;

  private RestClient(Supplier<URI> base, Map<String, String> headers, Consumer<Call> observer) {
    this.base = base;
    this.headers = headers;
    this.observer = observer;
  }

  /** Returns a client of the shared server without a token. */
  public static RestClient anonymous() {
    return at(TestServer.baseUri());
  }

  /** Returns a client of the shared server for the principal of the token. */
  public static RestClient as(String token) {
    return anonymous().withToken(token);
  }

  /** Returns a client of the shared server for its administrator. */
  public static RestClient admin() {
    return as(TestServer.adminToken());
  }

  /**
   * Returns a client without a token.
   *
   * @param base the base URI, without a slash at the end
   */
  public static RestClient at(URI base) {
    return atAnyOf(() -> base);
  }

  /** Returns a client that asks for the base URI before each request, as if behind a balancer. */
  public static RestClient atAnyOf(Supplier<URI> base) {
    return new RestClient(base, Map.of("Content-Type", "application/json"), null);
  }

  /** Returns a client that passes each call of {@link #send} to the observer. */
  public RestClient observedBy(Consumer<Call> calls) {
    return new RestClient(base, headers, calls);
  }

  /** Returns the same client with another token. */
  public RestClient withToken(String token) {
    return with("Authorization", "Bearer " + token);
  }

  /** Returns the same client with one more header. It replaces a header of the same name. */
  public RestClient with(String header, String value) {
    Map<String, String> more = new LinkedHashMap<>(headers);
    more.put(header, value);
    return new RestClient(base, Map.copyOf(more), observer);
  }

  /** Returns the same client without a header. */
  public RestClient without(String header) {
    Map<String, String> fewer = new LinkedHashMap<>(headers);
    fewer.remove(header);
    return new RestClient(base, Map.copyOf(fewer), observer);
  }

  /** Returns the same client with an {@code Idempotency-Key}. */
  public RestClient withKey(String key) {
    return with("Idempotency-Key", key);
  }

  public Reply get(String path) {
    return send("GET", path, null);
  }

  public Reply post(String path, Object body) {
    return send("POST", path, body);
  }

  public Reply put(String path, Object body) {
    return send("PUT", path, body);
  }

  public Reply delete(String path) {
    return send("DELETE", path, null);
  }

  /** Sends a request and waits for the response. If the body is null, the request has none. */
  public Reply send(String method, String path, Object body) {
    try {
      Reply reply = reply(HTTP.send(request(method, path, body), RestClient::read));
      if (observer != null) {
        String text = body == null ? null : new String(bytes(body), StandardCharsets.UTF_8);
        observer.accept(new Call(method, path, headers, text, reply));
      }
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException(method + " " + path, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Sends a request without waiting for the response. */
  public CompletableFuture<Reply> sendAsync(String method, String path, Object body) {
    return HTTP.sendAsync(request(method, path, body), RestClient::read)
        .thenApply(RestClient::reply);
  }

  /** Reads a response. An event stream never ends, so it is left open for {@link #reply}. */
  private static BodySubscriber<InputStream> read(ResponseInfo response) {
    return isEndless(response.headers())
        ? BodySubscribers.ofInputStream()
        : BodySubscribers.mapping(BodySubscribers.ofByteArray(), ByteArrayInputStream::new);
  }

  /** The body of an event stream is empty. A close before the response is there would fail it. */
  private static Reply reply(HttpResponse<InputStream> response) {
    try (InputStream body = response.body()) {
      return Reply.of(response, isEndless(response.headers()) ? new byte[0] : body.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isEndless(HttpHeaders headers) {
    return headers.firstValue("Content-Type").orElse("").startsWith("text/event-stream");
  }

  private HttpRequest request(String method, String path, Object body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(base.get() + path)).timeout(LIMIT);
    headers.forEach(request::setHeader);
    return request.method(method, publisher(body)).build();
  }

  private static BodyPublisher publisher(Object body) {
    return body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(bytes(body));
  }

  private static byte[] bytes(Object body) {
    if (body instanceof byte[] bytes) {
      return bytes;
    }
    if (body instanceof String text) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    try {
      return JSON.writeValueAsBytes(body);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
