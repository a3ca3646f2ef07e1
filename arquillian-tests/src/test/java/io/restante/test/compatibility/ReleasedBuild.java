package io.restante.test.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** Builds the EAR of a release from the history of git. */
public final class ReleasedBuild {
  private static final Path REPOSITORY = Path.of("..");
  private static final long LIMIT_MINUTES = 10;

  private ReleasedBuild() {}

  /**
   * Returns the EAR. It is built once, and stays in {@code target} because a release never changes.
   * Skips the test in a checkout that lacks the commit.
   */
  public static Path ear(Baseline release, Path scratch) throws IOException, InterruptedException {
    Path kept = Files.createDirectories(Path.of("target", "released")).resolve(release + ".ear");
    if (!Files.exists(kept)) {
      Path draft = kept.resolveSibling("draft.ear");
      Files.copy(build(release, scratch), draft, StandardCopyOption.REPLACE_EXISTING);
      Files.move(draft, kept);
    }
    return kept;
  }

  private static Path build(Baseline release, Path directory)
      throws IOException, InterruptedException {
    Path log = directory.resolve("build.log");
    Path sources = directory.resolve("sources.tar");
    Assumptions.assumeTrue(
        succeeds(REPOSITORY, log, "git", "archive", "--output=" + sources, release.commit()),
        "This checkout lacks the commit "
            + release
            + ". Fetch the whole history to run this test.");
    assertThat(succeeds(directory, log, "tar", "-xf", sources.toString())).isTrue();

    // Error Prone changes no class, and would take most of the time.
    Path pom = directory.resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replaceAll("<arg>-Xplugin:ErrorProne[^<]*</arg>", ""));
    boolean built =
        succeeds(
            directory,
            log,
            "./mvnw",
            "-B",
            "package",
            "-pl",
            "ear",
            "-am",
            "-Dmaven.test.skip",
            "-Dskip.checks",
            "-Dcyclonedx.skip");
    assertThat(built).as(Files.readString(log)).isTrue();
    return directory.resolve("ear/target/restante.ear");
  }

  private static boolean succeeds(Path directory, Path log, String... command)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // The variables of this build would name its directory.
    builder
        .environment()
        .keySet()
        .removeAll(List.of("MAVEN_PROJECTBASEDIR", "MAVEN_CMD_LINE_ARGS"));
    builder
        .environment()
        .merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, added) -> given + " " + added);
    Process process = builder.start();
    try {
      return process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
    } finally {
      process.destroyForcibly();
    }
  }
}
