package io.restante.test.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of {@code restantectl.json} again, and replaces their responses, output and
 * exit codes. It is no test, and runs only by its name: see {@code compatibility/README.md}.
 */
class RecordRestantectl {
  private static final File RECORDING = Baseline.INTERFACES.resolve("restantectl.json").toFile();
  private static final ObjectMapper JSON = new ObjectMapper();

  private volatile ArrayNode answers;

  @Test
  void write(@TempDir Path scratch) throws IOException, InterruptedException {
    TestServer.start();
    JsonNode recording = JSON.readTree(RECORDING);
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", this::passOn);
    proxy.start();
    try {
      for (JsonNode run : recording.path("runs")) {
        record((ObjectNode) run, "http://127.0.0.1:" + proxy.getAddress().getPort(), scratch);
      }
    } finally {
      proxy.stop(0);
    }
    Files.writeString(RECORDING.toPath(), recording.toPrettyString() + "\n");
  }

  private void record(ObjectNode run, String url, Path scratch)
      throws IOException, InterruptedException {
    answers = run.putArray("answers");
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    List<String> command =
        new ArrayList<>(
            List.of(
                java.toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                System.getProperty("restante.ctl")));
    command.addAll(List.of(run.path("command").asText().split(" ", -1)));
    Path input = Files.writeString(scratch.resolve("input"), run.path("input").asText());
    Path output = scratch.resolve("output");
    ProcessBuilder program =
        new ProcessBuilder(command)
            .redirectInput(input.toFile())
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    program.environment().put("RESTANTE_URL", url);
    program.environment().put("RESTANTE_TOKEN", TestServer.adminToken());
    program.environment().put("RESTANTE_DOMAIN", "shop");
    Process process = program.start();
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("%s", command).isTrue();
    run.put("exitCode", process.exitValue());
    Files.readString(output).replace(url, "URL").lines().forEach(run.putArray("output")::add);
  }

  private void passOn(HttpExchange exchange) throws IOException {
    try (exchange) {
      RestClient server = RestClient.at(TestServer.rootUri().resolve("/restante"));
      for (String name : List.of("Authorization", "Idempotency-Key", "If-Match", "If-None-Match")) {
        String value = exchange.getRequestHeaders().getFirst(name);
        server = value == null ? server : server.with(name, value);
      }
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String target = exchange.getRequestURI().toString();
      Reply reply =
          server.send(
              exchange.getRequestMethod(),
              target.substring("/restante".length()),
              body.isEmpty() ? null : body);
      answers
          .addObject()
          .put("request", exchange.getRequestMethod() + " " + target)
          .put("status", reply.status())
          .put("body", reply.text());
      reply
          .header("Content-Type")
          .ifPresent(type -> exchange.getResponseHeaders().add("Content-Type", type));
      exchange.sendResponseHeaders(
          reply.status(), reply.bytes().length == 0 ? -1 : reply.bytes().length);
      exchange.getResponseBody().write(reply.bytes());
    }
  }
}
