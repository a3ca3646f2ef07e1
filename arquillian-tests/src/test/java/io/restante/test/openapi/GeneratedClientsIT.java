package io.restante.test.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.access.ApiDocument;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Program;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Path PROGRAMS = Path.of("src", "test", "generated-clients");

  @TempDir Path directory;

  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void pythonClientWorksUnchanged() throws IOException {
    generate("python", "packageName=restante", "use.py");

    assertWorks(run(TOOLS.resolve("target/python/bin/python").toString(), "use.py"));
  }

  @Test
  void strictTypeScriptClientWorksUnchanged() throws IOException {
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
        "--types",
        "node",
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

  private void generate(String language, String options, String program) throws IOException {
    Files.writeString(directory.resolve("openapi.json"), ApiDocument.read().toString());
    Files.copy(PROGRAMS.resolve(program), directory.resolve(program));
    String generator = Path.of("target", "openapi-generator.jar").toAbsolutePath().toString();
    Program.java("-XX:+UseSerialGC", "-jar", generator, "generate", "-i", "openapi.json")
        .arguments("-g", language, "-p", options, "--global-property")
        .arguments("apiDocs=false,apiTests=false,modelDocs=false,modelTests=false")
        .in(directory)
        .limit(LIMIT)
        .run();
  }

  /** Runs a command that must succeed. Returns its output. */
  private String run(String... command) {
    return Program.of(command)
        .in(directory)
        .variable("RESTANTE_ORIGIN", "http://" + TestServer.rootUri().getAuthority())
        .variable("RESTANTE_DOMAIN", domain.domain())
        .variable("RESTANTE_TOKEN", TestServer.adminToken())
        .limit(LIMIT)
        .run();
  }
}
