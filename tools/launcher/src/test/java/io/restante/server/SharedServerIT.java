package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code configure.sh apply --shared --no-micrometer} on a stock WildFly that has an application
 * and its own settings.
 */
@Tag("system")
class SharedServerIT {

  private static final String QUEUE = "/v1/domains/main/queues/orders";
  private static final int THREADS = 24;
  private static final List<String> OWN_SETTINGS =
      List.of(
          "embed-server --server-config=" + WildFlyHome.CONFIG,
          "/subsystem=undertow/server=default-server/http-listener=default:write-attribute(name=max-post-size,value=50000)",
          "/subsystem=io/worker=default:write-attribute(name=task-max-threads,value="
              + THREADS
              + ")",
          "/subsystem=logging/logger=io.undertow.request:add(level=WARN)");

  @TempDir Path directory;

  private final String token = "rst_" + SecretFile.random();
  private StockServer server;
  private Neighbour neighbour;
  private EmbeddedMariaDb database;

  @BeforeEach
  void unpack() throws IOException {
    server = new StockServer(directory);
    database = EmbeddedMariaDb.in(directory.resolve("mariadb")).start();
    neighbour = new Neighbour(server);
    neighbour.addMicrometer();
    server.environment.putAll(database.serverEnvironment());
    server.environment.put("RESTANTE_KEYS_FILE", directory.resolve("keys.json").toString());
    server.environment.put("RESTANTE_KEYS_CREATE", "true");
    server.environment.put("RESTANTE_ADMIN_TOKEN", token);
    cli("--file=" + Files.write(directory.resolve("own.cli"), OWN_SETTINGS));
  }

  @AfterEach
  void stop() {
    server.kill();
    database.kill();
  }

  @Test
  void applicationBehavesAsBeforeAndUndoRestoresItsConfiguration() throws IOException {
    String original = server.configuration();
    server.startWithoutErrors();
    assertApplicationWorks();

    assertThat(server.configure("apply", "--no-micrometer", "--connect", server.controller()))
        .contains("counts as shared", "cannot be kept apart", "Undertow");
    server.kill();
    String applied = server.configuration();
    assertThat(applied).contains("${jboss.tx.node.id:restante-");
    assertThat(server.configurationOfAnyNode().replace("/>", ">").lines())
        .as("no other line is changed")
        .containsSubsequence(original.replace("/>", ">").lines().toList());
    server.configure("apply");
    assertThat(server.configuration()).as("it stays shared").isEqualTo(applied);

    Path ear = server.home.resolve("standalone/deployments/restante.ear");
    Files.copy(Path.of(System.getProperty("restante.ear")), ear);
    server.startWithoutErrors();
    await(() -> rest("GET", "/health/ready", "").statusCode() == 200);
    CompletableFuture<String> job = neighbour.begin("job");
    assertRestanteKeepsItsOwnLimits();
    assertRestanteAnswersBesideSlowRequests(job);
    assertThat(job.join()).as("a transaction of 70 seconds").isEqualTo("committed");
    assertApplicationWorks();
    assertThat(
            cli(
                "--connect",
                server.controller(),
                "/subsystem=messaging-activemq/server=restante/jms-queue=restante.dlq.queue:count-messages"))
        .as("the dead letter")
        .contains("\"result\" => 1L");
    assertMetricsOutliveTheDatabase();

    Files.delete(ear);
    await(() -> Files.exists(Path.of(ear + ".undeployed")));
    assertThat(rest("GET", "/v1/whoami", "").statusCode()).isEqualTo(503);
    server.configure("undo", "--connect", server.controller());
    assertThat(server.configuration()).isEqualTo(original);
    assertThat(neighbour.get("local")).isEqualTo("hello");
    server.kill();
    server.startWithoutErrors();
    assertThat(server.log()).contains("Undertow 2.3.23");
    server.kill();
    server.configure("undo");
    assertThat(server.home.resolve("modules/io/undertow/core/main")).doesNotExist();
    assertThat(server.configuration()).as("undone twice").isEqualTo(original);
  }

  private void assertApplicationWorks() {
    assertThat(neighbour.get("meters")).isEqualTo("[visits]");
    assertThat(neighbour.get("local")).isEqualTo("hello");
    assertThat(neighbour.callRemotely())
        .containsExactly("ejb hello", "write refused", "read refused", "jms news");
    assertThat(neighbour.takes(40_000)).isTrue();
    assertThat(neighbour.takes(60_000)).isFalse();
    assertThat(neighbour.send(neighbour.request("/")).join().body()).contains("Welcome");
    assertThat(neighbour.send(neighbour.request("/openapi")).join().statusCode()).isEqualTo(404);
  }

  private void assertRestanteKeepsItsOwnLimits() {
    assertThat(rest("PUT", QUEUE, "{}").statusCode()).isEqualTo(201);
    assertThat(send("m1", 60_000).statusCode()).isEqualTo(201);
    assertThat(send("m2", 3_000_000).body()).contains("PAYLOAD_TOO_LARGE");
    String lease =
        rest("POST", QUEUE + "/receive", "{}")
            .body()
            .replaceFirst(".*(\"token\":\"[^\"]*\").*", "$1");
    assertThat(
            rest("POST", QUEUE + "/deliveries/nack", "{\"items\":[{\"final\":true," + lease + "}]}")
                .body())
        .contains("DEAD_LETTERED");
    assertThat(rest("GET", "/openapi", "").statusCode()).isEqualTo(200);
  }

  private void assertRestanteAnswersBesideSlowRequests(CompletableFuture<String> job) {
    List<CompletableFuture<String>> slow = new ArrayList<>();
    Stream.generate(() -> neighbour.begin("slow")).limit(20).forEach(slow::add);
    await(() -> neighbour.get("waiting").equals("21"));
    Stream.generate(() -> neighbour.begin("slow")).limit(THREADS).forEach(slow::add);

    assertThat(rest("POST", QUEUE + "/receive", "{\"waitSeconds\":2}").statusCode()).isEqualTo(200);
    assertThat(send("m3", 1).statusCode()).isEqualTo(201);
    assertThat(job).as("all threads of the application are still busy").isNotDone();
    assertThat(slow).map(CompletableFuture::join).containsOnly("done");
  }

  private void assertMetricsOutliveTheDatabase() {
    assertThat(scrape())
        .containsPattern("restante_http_request_seconds_bucket.*le=\"30.0\".*/nack\"} 1.0")
        .containsPattern("restante_queue_dead_letter_messages.*name=\"orders\"} 1.0")
        .contains("jvm_memory_used_bytes{", "datasources_pool_in_use_count{")
        .doesNotContain("visits");

    database.kill();

    await(() -> rest("GET", "/v1/whoami", "").statusCode() == 503);
    await(() -> scrape().contains("{WF_DEPLOYMENT=\"restante.ear\",check=\"database\"} 2.0"));
    database.start();
    await(() -> rest("GET", "/v1/whoami", "").statusCode() == 200);
  }

  private String scrape() {
    HttpResponse<String> response = rest("GET", "/v1/metrics", "");
    assertThat(response.statusCode()).isEqualTo(200);
    return response.body();
  }

  private HttpResponse<String> send(String id, int letters) {
    return rest(
        "POST",
        QUEUE + "/messages",
        "{\"messageId\":\"%s\",\"payload\":\"%s\"}".formatted(id, "x".repeat(letters)));
  }

  private HttpResponse<String> rest(String method, String path, String body) {
    return neighbour
        .send(
            neighbour
                .request("/restante" + path)
                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)))
        .join();
  }

  private String cli(String... arguments) {
    return server.run(
        Stream.concat(Stream.of("sh", server.home + "/bin/jboss-cli.sh"), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private static void await(BooleanSupplier condition) {
    assertThat(Waiting.until(Duration.ofMinutes(2), condition)).isTrue();
  }
}
