package io.restante.access.jwt;

import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.http.BoundedHttpClient;
import io.restante.platform.http.CallFailedException;
import io.restante.platform.time.Deadline;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.entity.UrlEncodedFormEntity;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.message.BasicNameValuePair;

/**
 * Calls the identity provider over HTTP. Each call takes at most five seconds, and reads at most
 * 256 KiB.
 */
@ApplicationScoped
class IdentityProviderClient {
  private static final JsonProvider JSON = JsonProvider.provider();
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_BYTES = 256 << 10;

  @Inject @DedicatedExecutor private ManagedScheduledExecutorService timers;

  private BoundedHttpClient http;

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
        new BoundedHttpClient(
            SystemDefaultDnsResolver.INSTANCE,
            DefaultClientTlsStrategy.createDefault(),
            REQUEST_TIMEOUT,
            (task, delay) -> timers.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS));
  }

  @PreDestroy
  void close() {
    http.close();
  }

  Answer get(String url) throws CallFailedException {
    return send(() -> new HttpGet(url));
  }

  /**
   * Posts a form.
   *
   * @param authorization the value of the header, if the request has one
   */
  Answer post(String url, Map<String, String> form, Optional<String> authorization)
      throws CallFailedException {
    return send(() -> newPost(url, form, authorization));
  }

  private static HttpPost newPost(
      String url, Map<String, String> form, Optional<String> authorization) {
    HttpPost request = new HttpPost(url);
    request.setEntity(
        new UrlEncodedFormEntity(
            form.entrySet().stream()
                .map(field -> new BasicNameValuePair(field.getKey(), field.getValue()))
                .toList(),
            StandardCharsets.UTF_8));
    authorization.ifPresent(value -> request.setHeader("Authorization", value));
    return request;
  }

  private Answer send(Supplier<HttpUriRequestBase> requests) throws CallFailedException {
    return http.send(
        null,
        () -> {
          HttpUriRequestBase request = requests.get();
          request.setHeader("Accept", "application/json");
          return request;
        },
        Deadline.in(REQUEST_TIMEOUT),
        (answer, abort) ->
            new Answer(answer.getCode(), parse(BoundedHttpClient.body(answer, MAX_BYTES))));
  }

  private static JsonObject parse(byte[] body) {
    try (JsonReader json =
        JSON.createReader(new StringReader(new String(body, StandardCharsets.UTF_8)))) {
      return json.readObject();
    } catch (RuntimeException notAnObject) {
      // Parsers refuse deep nesting and long numbers with exceptions of their own.
      return JsonValue.EMPTY_JSON_OBJECT;
    }
  }
}
