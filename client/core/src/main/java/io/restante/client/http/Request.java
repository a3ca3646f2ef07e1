package io.restante.client.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.json.JsonObject;
import io.restante.error.ValidationFailedException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request, built by one thread. A write has an {@code Idempotency-Key}, unless a method says
 * otherwise.
 */
public final class Request {
  private final String method;
  private final String template;
  private final String path;
  private final StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
  private final Map<String, String> headers = new HashMap<>();
  private JsonObject body;
  private byte[] encodedBody;
  private KeyPlace keyPlace;
  private Duration wait = Duration.ZERO;
  private Duration timeout;

  private int acceptedStatus;

  private enum KeyPlace {
    NONE,
    HEADER,
    REQUEST_ID
  }

  private Request(String method, String template, Object... names) {
    this.method = method;
    this.template = template;
    this.path =
        template.replace("{}", "%s").formatted(Stream.of(names).map(Request::segment).toArray());
    this.keyPlace = isRead() ? KeyPlace.NONE : KeyPlace.HEADER;
  }

  /**
   * Returns a read. Each {@code {}} of the template is replaced by a name, here and in the other
   * factories.
   */
  public static Request get(String template, Object... names) {
    return new Request("GET", template, names);
  }

  public static Request put(String template, Object... names) {
    return new Request("PUT", template, names);
  }

  public static Request post(String template, Object... names) {
    return new Request("POST", template, names);
  }

  public static Request delete(String template, Object... names) {
    return new Request("DELETE", template, names);
  }

  /** Adds a query parameter, unless its value is null. */
  public Request query(String name, Object value) {
    if (value != null) {
      query.add(name + '=' + encode(value));
    }
    return this;
  }

  /** Adds a header, unless its value is null. */
  public Request header(String name, String value) {
    if (value != null) {
      headers.put(name, value);
    }
    return this;
  }

  /** Requires a revision of the resource. With 0 it must not exist, and null requires nothing. */
  public Request ifRevision(Long revision) {
    if (revision == null) {
      return this;
    }
    return revision == 0 ? header("If-None-Match", "*") : header("If-Match", "\"" + revision + '"');
  }

  /** Treats a JSON answer with this status as a success. */
  public Request accepting(int status) {
    acceptedStatus = status;
    return this;
  }

  public Request body(JsonObject json) {
    body = json;
    encodedBody = null;
    return this;
  }

  /** Sends the key as the {@code requestId} of the body, as a receive needs it. */
  public Request withRequestId() {
    keyPlace = KeyPlace.REQUEST_ID;
    return this;
  }

  /** Sends no key, because the server recognizes a repeated request by its content. */
  public Request withoutKey() {
    keyPlace = KeyPlace.NONE;
    return this;
  }

  /** Adds the time for which the server may hold a long poll to the deadline. */
  public Request waiting(Duration longest) {
    wait = longest;
    return this;
  }

  /** Replaces the timeout of the client. */
  public Request timeout(Duration limit) {
    timeout = limit;
    return this;
  }

  String route() {
    return method + ' ' + template;
  }

  /** Returns the path up to the name of the resource. The rest may have the key of a record. */
  String resource() {
    return Stream.of(path.split("/", -1)).limit(5).collect(Collectors.joining("/"));
  }

  boolean isRead() {
    return method.equals("GET");
  }

  boolean isSuccess(int status) {
    return status / 100 == 2 || status == acceptedStatus;
  }

  CallTime time(long began, Duration ofClient, int endpoints) {
    return new CallTime(began, timeoutOr(ofClient), wait, endpoints);
  }

  Duration timeoutOr(Duration ofClient) {
    return Objects.requireNonNullElse(timeout, ofClient);
  }

  int bodyBytes() {
    return body == null ? 0 : encodedBody().length;
  }

  /** Returns the request id that the caller has chosen, or else the given key. */
  String keyOr(String key) {
    return keyPlace == KeyPlace.REQUEST_ID && body.has("requestId") ? body.text("requestId") : key;
  }

  HttpRequest.Builder toHttp(String endpoint, String key) {
    URI uri = URI.create(endpoint + path + query);
    // Only a template may leave the base URL, never the name of a resource.
    HttpRequest.Builder http =
        HttpRequest.newBuilder(template.startsWith("/../") ? uri.normalize() : uri);
    headers.forEach(http::header);
    if (keyPlace == KeyPlace.HEADER) {
      http.header("Idempotency-Key", key);
    }
    if (body == null) {
      return http.method(method, HttpRequest.BodyPublishers.noBody());
    }
    byte[] sent =
        keyPlace == KeyPlace.REQUEST_ID
            ? body.with("requestId", key).toString().getBytes(UTF_8)
            : encodedBody();
    return http.header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofByteArray(sent));
  }

  private byte[] encodedBody() {
    if (encodedBody == null) {
      encodedBody = body.toString().getBytes(UTF_8);
    }
    return encodedBody;
  }

  /** Without a name, or with dots that a proxy resolves, a path would be that of another route. */
  private static String segment(Object name) {
    String text = name.toString();
    if (text.isEmpty()) {
      throw new ValidationFailedException("A name or an id in a path", "must not be empty");
    }
    return text.equals(".") || text.equals("..") ? "%20" + text : encode(text);
  }

  private static String encode(Object value) {
    return URLEncoder.encode(value.toString(), UTF_8).replace("+", "%20");
  }
}
