package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the manual as a site with the Javadoc of the release, and reads it in Chromium. */
@Tag("system")
class SiteIT {

  private static final Path TOOL = Release.PROJECT.resolve("tools/site");

  @Test
  void siteBuildsAndPassesItsTests(@TempDir Path logs) throws Exception {
    assumeTrue(Boolean.getBoolean("restante.with.javadoc"), "Only -Prelease builds Javadoc.");

    String build = TOOL.resolve("build").toString();
    Command.start(List.of(build, "--release", Release.FOLDER.toString()), logs).awaitExit(0);

    List<String> tests = List.of("npm", "test", "--prefix", TOOL.toString());
    assertThat(Command.start(tests, logs).awaitExit(0)).containsPattern("pass [1-9]");
  }
}
