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
   * Returns the EAR. A release never changes, so all checkouts of a user share one build of it.
   * Skips the test if the EAR must be built and the checkout lacks the commit.
   */
  public static Path ear(Baseline release, Path scratch) throws IOException {
    Path kept = Files.createDirectories(cache()).resolve(release.commit() + ".ear");
    if (!Files.exists(kept)) {
      Path built = build(release, scratch);
      // Another checkout may build the same release at this time.
      Path draft = Files.createTempFile(cache(), "draft", ".ear");
      Files.copy(built, draft, StandardCopyOption.REPLACE_EXISTING);
      Files.move(draft, kept, StandardCopyOption.ATOMIC_MOVE);
    }
    return kept;
  }

  /** The script {@code .ci/released-zip} uses the same directory. */
  private static Path cache() {
    String given = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    Path caches =
        given.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(given);
    return caches.resolve("restante-releases");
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
