package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Program;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar as a process of its own, in the locale of containers. The tests need bash. */
@Tag("system")
class ExecutableJarIT {
  @TempDir Path directory;

  @Test
  void firstStepsOfANewUserNeedOnlyTheRunFileAndKeepTheirText() throws Exception {
    String domain = TestDomain.newDomain().domain();
    Files.writeString(
        Files.createDirectory(directory.resolve(".restante")).resolve("run.json"),
        "{\"baseUrl\": \"%s\", \"adminToken\": \"%s\"}"
            .formatted(TestServer.baseUri(), TestServer.adminToken()));

    assertThat(
            bash(
                "export RESTANTE_DOMAIN=" + domain,
                "restantectl create queue hello",
                "restantectl send hello '{\"item\":\"Lämpchen 灯\"}' > sent",
                "restantectl receive hello > /dev/full; echo \"exit $?\"",
                "restantectl receive hello"))
        .containsExactly(
            "Created queue " + domain + "/hello.", "exit 6", "{\"item\":\"Lämpchen 灯\"}");
  }

  @Test
  void jarHasTheMigrations() throws Exception {
    assertThat(bash("restantectl schema"))
        .isEqualTo(Ctl.in(directory).ok("schema").lines().toList());
  }

  @Test
  void completionOffersTheCommands() throws Exception {
    assertThat(
            bash(
                "source <(restantectl completion)",
                "COMP_WORDS=(restantectl dead) COMP_CWORD=1 COMP_LINE='restantectl dead'",
                "_complete_restantectl; echo \"${COMPREPLY[@]}\""))
        .containsExactly("dead-letters");
  }

  /** Returns the standard output of a script. */
  private List<String> bash(String... lines) throws IOException, InterruptedException {
    Files.writeString(
        directory.resolve("steps.sh"),
        "restantectl() { \"$JAVA\" -XX:TieredStopAtLevel=1 -jar \"$JAR\" \"$@\"; }\n"
            + String.join("\n", lines));
    return Program.of("bash", "steps.sh")
        .in(directory)
        .changeVariables(Map::clear)
        .variable("LANG", "C")
        .variable("JAVA", Program.JDK.resolve("java").toString())
        .variable("JAR", System.getProperty("restante.ctl"))
        .errorsApart()
        .limit(Duration.ofMinutes(2))
        .run()
        .lines()
        .toList();
  }
}
