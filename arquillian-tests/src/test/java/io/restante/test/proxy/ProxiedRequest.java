package io.restante.test.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A request that has arrived at a {@link FaultProxy}. */
public final class ProxiedRequest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Headers that belong to one connection. */
  private static final Predicate<String> NOT_COPIED =
      Pattern.compile(
              "(?i)connection|content-length|expect|host|http2-settings|transfer-encoding|upgrade")
          .asMatchPredicate();

  private final HttpExchange exchange;
  private final HttpRequest request;
  private final byte[] body;

  ProxiedRequest(HttpExchange exchange, URI server) throws IOException {
    body = exchange.getRequestBody().readAllBytes();
    HttpRequest.Builder copy = HttpRequest.newBuilder(server.resolve(exchange.getRequestURI()));
    copyHeaders(exchange.getRequestHeaders(), copy::header);
    this.exchange = exchange;
    this.request =
        copy.method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body)).build();
  }

  /** Returns the connection to the client, for an answer that no server would give. */
  public HttpExchange exchange() {
    return exchange;
  }

  public String body() {
    return new String(body, UTF_8);
  }

  public long bodyBytes() {
    return request.bodyPublisher().orElseThrow().contentLength();
  }

  /** Sends the request to the server, and returns its answer. Each call sends it again. */
  public HttpResponse<byte[]> send() throws IOException, InterruptedException {
    return HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray());
  }

  /** Passes an answer of the server on to the client. */
  public void answer(HttpResponse<byte[]> answer) throws IOException {
    copyHeaders(answer.headers().map(), exchange.getResponseHeaders()::add);
    answer(answer.statusCode(), answer.body());
  }

  void answer(int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    if (body.length > 0) {
      exchange.getResponseBody().write(body);
    }
  }

  /** Closes the connection to the client without an answer. */
  public void cut() {
    exchange.close();
  }

  private static void copyHeaders(
      Map<String, List<String>> headers, BiConsumer<String, String> to) {
    headers.forEach(
        (name, values) -> {
          if (!NOT_COPIED.test(name)) {
            values.forEach(value -> to.accept(name, value));
          }
        });
  }
}
