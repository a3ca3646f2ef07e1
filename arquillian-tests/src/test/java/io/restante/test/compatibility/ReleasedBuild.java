package io.restante.test.compatibility;

import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** Builds the EAR of a release from the history of git. */
public final class ReleasedBuild {
  private static final Path REPOSITORY = Path.of("..");
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private ReleasedBuild() {}

  /**
   * Returns the EAR. It is built once, and stays in {@code target} because a release never changes.
   * Skips the test in a checkout that lacks the commit.
   */
  public static Path ear(Baseline release, Path scratch) throws IOException {
    Path kept = Files.createDirectories(Path.of("target", "released")).resolve(release + ".ear");
    if (!Files.exists(kept)) {
      Path draft = kept.resolveSibling("draft.ear");
      Files.copy(build(release, scratch), draft, StandardCopyOption.REPLACE_EXISTING);
      Files.move(draft, kept);
    }
    return kept;
  }

  private static Path build(Baseline release, Path directory) throws IOException {

    Path sources = directory.resolve("sources.tar");
    Assumptions.assumeTrue(
        Program.of("git", "archive", "--output=" + sources, release.commit())
                .in(REPOSITORY)
                .start()
                .awaitEnd()
            == 0,
        "This checkout lacks the commit "
            + release
            + ". Fetch the whole history to run this test.");
    Program.of("tar", "-xf", sources.toString()).in(directory).run();

    // Error Prone changes no class, and would take most of the time.
    Path pom = directory.resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replaceAll("<arg>-Xplugin:ErrorProne[^<]*</arg>", ""));
    Program.of("./mvnw", "-B", "package", "-pl", "ear", "-am")
        .arguments("-Dmaven.test.skip", "-Dskip.checks", "-Dcyclonedx.skip")
        .in(directory)
        .changeVariables(ReleasedBuild::leaveThisBuild)
        .limit(LIMIT)
        .run();
    return directory.resolve("ear/target/restante.ear");
  }

  private static void leaveThisBuild(Map<String, String> variables) {
    // The variables of this build would name its directory.
    variables.keySet().removeAll(List.of("MAVEN_PROJECTBASEDIR", "MAVEN_CMD_LINE_ARGS"));
    variables.merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, added) -> given + " " + added);
  }
}
