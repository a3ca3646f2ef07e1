package io.restante.test.client.example;

import io.restante.test.harness.Program;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.io.File;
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
  void compilesWithoutWarningsAndReceivesItsMessage(@TempDir Path classes) {
    RestClient admin = RestClient.as(TestServer.adminToken());
    String version = admin.get("/whoami").text("version");
    String classPath =
        String.join(
            File.pathSeparator,
            classes.toString(),
            "../client/core/target/restante-client-" + version + ".jar",
            "../api/target/restante-api-" + version + ".jar");
    Program.ofJdk(
            "javac", "-Xlint:all", "-Werror", "-cp", classPath, "-d", classes.toString(), SOURCE)
        .run();

    try (Program program =
        Program.java("-cp", classPath, FirstSteps.class.getName())
            .variable("RESTANTE_URL", TestServer.baseUri().toString())
            .variable("RESTANTE_TOKEN", TestServer.adminToken())
            .limit(Duration.ofMinutes(1))
            .start()) {
      program.awaitOutput("{\"item\":\"lamp\"}");
      program.awaitSuccess();
    }
    // Without force, this succeeds only if the message was acknowledged.
    admin.delete("/domains/main/queues/first-steps").expect(204);
  }
}
