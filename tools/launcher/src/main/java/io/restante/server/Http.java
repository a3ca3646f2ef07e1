package io.restante.server;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** The HTTP requests of the launchers. */
final class Http {

  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** With HTTP/2, Undertow would keep a probe that has timed out, and so the classes of its EAR. */
  private static final HttpClient CLIENT =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();

  private Http() {}

  /** Returns true if a GET request returns 200. */
  static boolean answers(URI uri) {
    try {
      return send(HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(5)).build()).statusCode()
          == 200;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the body of the response to a GET request, whatever its status. */
  static String get(URI uri) throws IOException {
    return send(HttpRequest.newBuilder(uri).timeout(LIMIT).build()).body();
  }

  /** Returns true if a GET request with this token returns 401. */
  static boolean refusesToken(URI uri, String token) {
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .timeout(LIMIT)
            .header("Authorization", "Bearer " + token)
            .build();
    try {
      return send(request).statusCode() == 401;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the response to a GET request, whatever its status. The caller closes its body. */
  static HttpResponse<InputStream> open(URI uri) throws IOException {
    return send(HttpRequest.newBuilder(uri).timeout(LIMIT).build(), BodyHandlers.ofInputStream());
  }

  /** Sends a JSON document with PUT. Returns the response, whatever its status. */
  static HttpResponse<String> put(URI uri, String token, String json) throws IOException {
    return send(
        HttpRequest.newBuilder(uri)
            .timeout(LIMIT)
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(json))
            .build());
  }

  private static HttpResponse<String> send(HttpRequest request) throws IOException {
    return send(request, BodyHandlers.ofString());
  }

  private static <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body)
      throws IOException {
    try {
      return CLIENT.send(request, body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while waiting for " + request.uri(), e);
    }
  }
}
