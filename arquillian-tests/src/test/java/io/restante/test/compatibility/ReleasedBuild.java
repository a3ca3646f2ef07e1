package io.restante.test.compatibility;

import io.restante.test.harness.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;

/**
 * Finds the binaries of a release. {@code .ci/released-jars} builds them once from the history of
 * git. A test is skipped if they must be built and the checkout lacks the commit.
 */
public final class ReleasedBuild {
  private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Set<Baseline> LINKED = new HashSet<>();

  private ReleasedBuild() {}

  public static Path ear(Baseline release) {
    return built(release).resolve("restante.ear");
  }

  /**
   * Returns the path of a file of the last release, such as {@code restante-api.jar} or {@code
   * ra.xml}. The file does not exist if the release has none of this name.
   */
  public static Path file(Baseline release, String name) {
    return built(release).resolve(name);
  }

  private static synchronized Path built(Baseline release) {
    Path folder = REPOSITORY.resolve(".ci/target/released/" + release.commit());
    // An existing link may lead to the build of an earlier version of the script.
    if (!LINKED.contains(release)) {
      String script = REPOSITORY.resolve(".ci/released-jars").toString();
      String output = Program.of(script, release.commit()).limit(LIMIT).run();
      Assumptions.assumeTrue(Files.exists(folder), output);
      LINKED.add(release);
    }
    return folder;
  }
}
