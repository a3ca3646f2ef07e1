package io.restante.test.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.access.ApiDocument;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generates clients from the OpenAPI document, and runs a program with each. Needs the tools that
 * {@code .ci/client-tools} installs.
 */
@Tag("system")
class GeneratedClientsIT {
  private static final Path TOOLS = Path.of("..", ".ci").toAbsolutePath();
  private static final Path PROGRAMS = Path.of("src", "test", "generated-clients");

  @TempDir Path directory;

  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void pythonClientWorksUnchanged() throws IOException, InterruptedException {
    generate("python", "packageName=restante", "use.py");

    assertWorks(run(TOOLS.resolve("target/python/bin/python").toString(), "use.py"));
  }

  @Test
  void strictTypeScriptClientWorksUnchanged() throws IOException, InterruptedException {
    generate("typescript-fetch", "supportsES6=true", "use.ts");
    Path modules = TOOLS.resolve("lint/node_modules");

    run(
        modules.resolve(".bin/tsc").toString(),
        "--strict",
        "--skipLibCheck",
        "--target",
        "es2022",
        "--module",
        "commonjs",
        "--typeRoots",
        modules.resolve("@types").toString(),
        "--outDir",
        "out",
        "use.ts");

    assertWorks(run("node", "out/use.js"));
  }

  private void assertWorks(String output) {
    assertThat(output.lines())
        .containsExactly(
            "received tenant/17 lamp",
            "settled ACKED",
            "published 1",
            "consumed order.placed",
            "checked 1",
            "scheduled 5",
            "refused 404");
    for (String list : List.of("queues", "topics", "schedules")) {
      assertThat(domain.admin().get("/domains/" + domain.domain() + "/" + list).text("total"))
          .isEqualTo("0");
    }
  }

  private void generate(String language, String options, String program)
      throws IOException, InterruptedException {
    Files.writeString(directory.resolve("openapi.json"), ApiDocument.read().toString());
    Files.copy(PROGRAMS.resolve(program), directory.resolve(program));
    run(
        System.getProperty("java.home") + "/bin/java",
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-jar",
        Path.of("target", "openapi-generator.jar").toAbsolutePath().toString(),
        "generate",
        "-i",
        "openapi.json",
        "-g",
        language,
        "-p",
        options,
        "--global-property",
        "apiDocs=false,apiTests=false,modelDocs=false,modelTests=false");
  }

  /** Runs a command that must succeed. Returns its output. */
  private String run(String... command) throws IOException, InterruptedException {
    Path log = Files.createTempFile(directory, "output", ".log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("RESTANTE_ORIGIN", "http://" + TestServer.rootUri().getAuthority());
    builder.environment().put("RESTANTE_DOMAIN", domain.domain());
    builder.environment().put("RESTANTE_TOKEN", TestServer.adminToken());
    Process process = builder.start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("end of %s", command[0]).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
      return Files.readString(log);
    } finally {
      process.destroyForcibly();
    }
  }
}
