package io.restante.test.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Release N has the version 0.N.0, so that its zip never unpacks over that of an earlier one. */
class VersionTest {
  private static final Pattern VERSION = Pattern.compile("(?<![\\d.])0\\.\\d+\\.\\d+(-SNAPSHOT)?");

  @Test
  void versionFollowsThatOfTheLastBaseline() throws IOException {
    assertThat(versionsIn("pom.xml")).startsWith(next());
    assertThat(versionsIn("client/js/package.json")).startsWith(next());
  }

  @ParameterizedTest
  @ValueSource(strings = {"core", "js", "messaging", "sessions", "spring", "testkit"})
  void pageOfAClientNamesThisVersion(String client) throws IOException {
    assertThat(versionsIn("client/" + client + "/README.md")).containsOnly(next());
  }

  private static String next() throws IOException {
    return "0.%d.0".formatted(Baseline.all().size() + 1);
  }

  private static List<String> versionsIn(String file) throws IOException {
    String text = Files.readString(Path.of("..", file));
    return VERSION.matcher(text).results().map(MatchResult::group).toList();
  }
}
