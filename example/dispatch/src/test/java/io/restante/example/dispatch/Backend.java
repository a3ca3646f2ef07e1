package io.restante.example.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.json.JsonObject;
import io.restante.junit.TestRestante;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** The deployed WAR, as its users call it. */
record Backend(TestRestante restante) {
  static final String JAVA = System.getProperty("java.home") + "/bin/java";

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Applies the definitions, and deploys the WAR. */
  static Backend deploy(TestRestante restante) throws Exception {
    new Program(Map.of("RESTANTE_URL", restante.endpoint(), "RESTANTE_TOKEN", restante.token()))
        .run(JAVA, "-jar", System.getProperty("restantectl.jar"), "apply", "restante.yaml");
    restante.deploy(Path.of("target/dispatch.war"));
    return new Backend(restante);
  }

  /** Sends a form, and returns the status of the response. */
  int call(String method, String job, String form) throws Exception {
    return send(method, job, form).statusCode();
  }

  void awaitJob(String job, String field, String value) {
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () ->
                assertThat(JsonObject.parse(send("GET", job, "").body()).text(field))
                    .isEqualTo(value));
  }

  private HttpResponse<String> send(String method, String job, String form) throws Exception {
    return HTTP.send(
        HttpRequest.newBuilder(restante.url("/dispatch/jobs/" + job))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .method(method, HttpRequest.BodyPublishers.ofString(form))
            .timeout(LIMIT)
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
