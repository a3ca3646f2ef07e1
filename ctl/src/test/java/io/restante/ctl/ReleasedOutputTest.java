package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For the same answers, a command has the output and the exit code of the last release. */
class ReleasedOutputTest {

  private static final Path RECORDING = Path.of("../compatibility/interfaces/restantectl.json");
  private static final JsonObject NOT_FOUND =
      JsonObject.of("status", 404)
          .with(
              "body",
              "{\"status\":404,\"code\":\"NOT_FOUND\",\"retryable\":false,\"detail\":\"None.\"}");

  private final List<JsonObject> answers = new CopyOnWriteArrayList<>();
  private final List<String> reads = new CopyOnWriteArrayList<>();
  private HttpServer server;

  @TempDir Path directory;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  static Stream<Named<JsonObject>> runs() throws IOException {
    return JsonObject.parse(Files.readString(RECORDING)).objects("runs").stream()
        .map(run -> Named.of(run.text("command"), run));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void commandPrintsWhatItDid(JsonObject run) {
    answers.addAll(run.objects("answers"));
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(
            new ByteArrayInputStream(run.text("input").getBytes(UTF_8)),
            out,
            OutputStream.nullOutputStream(),
            Map.of("RESTANTE_URL", url, "RESTANTE_TOKEN", "rst_token", "RESTANTE_DOMAIN", "shop"),
            directory);

    assertThat(Restantectl.run(terminal, run.text("command").split(" ", -1)))
        .isEqualTo(run.integer("exitCode"));

    assertThat(answers)
        .as("requests that are missing, except for a repeated read")
        .allMatch(answer -> reads.contains(answer.text("request")));
    assertThat(out.toString(UTF_8).replace(url, "URL").lines()).isEqualTo(run.texts("output"));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
      JsonObject answer =
          answers.stream()
              .filter(each -> each.text("request").equals(request))
              .findFirst()
              .orElse(NOT_FOUND);
      answers.remove(answer);
      if (request.startsWith("GET ")) {
        reads.add(request);
      }
      byte[] body = answer.text("body").getBytes(UTF_8);
      int status = answer.integer("status");
      exchange
          .getResponseHeaders()
          .add("Content-Type", status < 400 ? "application/json" : "application/problem+json");
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
