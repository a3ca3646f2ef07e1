package io.restante.server.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The requests of one principal of the shop. The launcher has no library for JSON, and the shop
 * needs little.
 */
record ShopClient(HttpClient http, URI api, String token, String domain) {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** The status and the body of a response. */
  record Answer(int status, String body) {
    /** Returns the values of all fields with this name. They must not contain quotes. */
    List<String> all(String field) {
      return Pattern.compile("\"" + field + "\":\"?([^\",}]*)")
          .matcher(body)
          .results()
          .map(found -> found.group(1))
          .toList();
    }

    Answer require() {
      if (status / 100 != 2) {
        throw new IllegalStateException("A request of the shop was refused: " + body);
      }
      return this;
    }
  }

  ShopClient as(String otherToken) {
    return new ShopClient(http, api, otherToken, domain);
  }

  /** Creates or changes a resource of the domain. */
  void put(String path, String json) {
    send("PUT", path, json).require();
  }

  Answer post(String path, String json) {
    return send("POST", path, json);
  }

  /**
   * Sends a request.
   *
   * @param path in the domain, unless it begins with a slash
   * @param json has apostrophes in place of quotes; or null
   * @param headers names and values
   */
  Answer send(String method, String path, String json, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(api + (path.startsWith("/") ? "" : "/domains/" + domain + "/") + path))
            .timeout(LIMIT)
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .method(
                method,
                json == null
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(json.replace('\'', '"')));
    if (headers.length > 0) {
      request.headers(headers);
    }
    try {
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
      return new Answer(response.statusCode(), response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new IOException("Interrupted", e));
    }
  }
}
