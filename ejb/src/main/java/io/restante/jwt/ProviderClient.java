package io.restante.jwt;

import io.restante.http.BoundedHttp;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.entity.UrlEncodedFormEntity;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.message.BasicNameValuePair;
import org.apache.hc.core5.io.CloseMode;

/**
 * The calls of the identity provider. Each takes at most five seconds, and reads at most 256 KiB.
 */
@ApplicationScoped
class ProviderClient {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final int MAX_BYTES = 256 << 10;

  @Resource private ManagedScheduledExecutorService timers;

  private CloseableHttpClient http;

  /** The status of an answer, and its body. The body is empty unless it is a JSON object. */
  record Answer(int status, JsonObject body) {}

  /** Returns true if a text is a URL that uses TLS, or is on this machine. */
  static boolean isAllowed(String url) {
    try {
      return url.matches("(?i)https?://.*") && JwksLocation.isAllowed(new URI(url));
    } catch (URISyntaxException e) {
      return false;
    }
  }

  @PostConstruct
  void open() {
    http =
        BoundedHttp.client(
            PoolingHttpClientConnectionManagerBuilder.create().useSystemProperties(), LIMIT);
  }

  @PreDestroy
  void close() {
    http.close(CloseMode.IMMEDIATE);
  }

  Answer get(String url) throws IOException {
    return send(new HttpGet(url));
  }

  /**
   * Posts a form.
   *
   * @param authorization the value of the header, if the request has one
   */
  Answer post(String url, Map<String, String> form, Optional<String> authorization)
      throws IOException {
    HttpPost request = new HttpPost(url);
    request.setEntity(
        new UrlEncodedFormEntity(
            form.entrySet().stream()
                .map(field -> new BasicNameValuePair(field.getKey(), field.getValue()))
                .toList(),
            StandardCharsets.UTF_8));
    authorization.ifPresent(value -> request.setHeader("Authorization", value));
    return send(request);
  }

  private Answer send(HttpUriRequestBase request) throws IOException {
    request.setHeader("Accept", "application/json");
    Future<?> limit = timers.schedule(request::abort, LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    try {
      return http.execute(
          request,
          response -> {
            byte[] body =
                response.getEntity() == null
                    ? new byte[0]
                    : response.getEntity().getContent().readNBytes(MAX_BYTES + 1);
            if (body.length > MAX_BYTES) {
              // Closing the response would read the rest.
              request.abort();
              throw new IOException("The answer is too long.");
            }
            return new Answer(response.getCode(), parse(body));
          });
    } finally {
      limit.cancel(false);
    }
  }

  private static JsonObject parse(byte[] body) {
    try (JsonReader json =
        Json.createReader(new StringReader(new String(body, StandardCharsets.UTF_8)))) {
      return json.readObject();
    } catch (RuntimeException notAnObject) {
      // Parsers refuse deep nesting and long numbers with exceptions of their own.
      return JsonValue.EMPTY_JSON_OBJECT;
    }
  }
}
