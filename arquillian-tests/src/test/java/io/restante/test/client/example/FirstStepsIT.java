package io.restante.test.client.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first program of the README needs only a JDK and the two published jars. */
class FirstStepsIT {
  private static final String SOURCE =
      "src/test/java/io/restante/test/client/example/FirstSteps.java";

  @Test
  @Tag("thorough")
  void compilesWithoutWarningsAndReceivesItsMessage(@TempDir Path classes) throws IOException {
    RestClient admin = RestClient.as(TestServer.adminToken());
    String version = admin.get("/whoami").text("version");
    String classPath =
        String.join(
            File.pathSeparator,
            classes.toString(),
            "../client/core/target/restante-client-" + version + ".jar",
            "../api/target/restante-api-" + version + ".jar");
    Path output = classes.resolve("output");

    Process compiler =
        start(
            output,
            tool("javac"),
            "-Xlint:all",
            "-Werror",
            "-cp",
            classPath,
            "-d",
            classes.toString(),
            SOURCE);
    assertThat(compiler.onExit()).succeedsWithin(Duration.ofMinutes(2));
    assertThat(compiler.exitValue()).as(Files.readString(output)).isZero();

    Process program = start(output, tool("java"), "-cp", classPath, FirstSteps.class.getName());
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(output).content(UTF_8).contains("{\"item\":\"lamp\"}"));
      program.getOutputStream().close();
      assertThat(program.onExit()).succeedsWithin(Duration.ofMinutes(1));
      assertThat(program.exitValue()).isZero();
    } finally {
      program.destroyForcibly();
    }
    // Without force, this succeeds only if the message was acknowledged.
    admin.delete("/domains/main/queues/first-steps").expect(204);
  }

  private static String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }

  private static Process start(Path output, String... command) throws IOException {
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().put("RESTANTE_URL", TestServer.baseUri().toString());
    process.environment().put("RESTANTE_TOKEN", TestServer.adminToken());
    return process.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }
}
