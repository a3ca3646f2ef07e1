package io.restante.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each {@code Class.member} in docs/client-requirements.md exists in the sources. */
class RequirementsPageTest {
  private static final Path ROOT = Path.of("../..");
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (?!requirement \\|).* \\| (.*) \\| (.*) \\|$");
  private static final Pattern MEMBER = Pattern.compile("`(\\w+)\\.(\\w+)`");
  private static final List<String> SOURCES =
      List.of(
          "api/src/main/java/io/restante/mailbox",
          "client/sessions/src",
          "client/testkit/src",
          "arquillian-tests/src/test/java/io/restante/test/client/session");

  @Test
  void eachRowNamesMethodsThatExist() throws IOException {
    assertDeclared(1, "(?m)^ +(?!return |throw )\\w[\\w<>\\[\\]., ]* %s\\(");
  }

  @Test
  void eachRowNamesTestsThatExist() throws IOException {
    assertDeclared(2, "@(Parameterized)?Test\\b[^;]*void %s\\(");
  }

  private static void assertDeclared(int column, String declaration) throws IOException {
    Map<String, Path> files = sourceFiles();
    String page = Files.readString(ROOT.resolve("docs/client-requirements.md"));
    assertThat(ROW.matcher(page).results().map(row -> row.group(column)))
        .isNotEmpty()
        .allSatisfy(
            cell -> {
              assertThat(cell).containsPattern(MEMBER);
              for (var member : MEMBER.matcher(cell).results().toList()) {
                Path file = files.get(member.group(1) + ".java");
                assertThat(file)
                    .as(member.group())
                    .content(UTF_8)
                    .withFailMessage("is not declared")
                    .containsPattern(declaration.formatted(member.group(2)));
              }
            });
  }

  private static Map<String, Path> sourceFiles() throws IOException {
    Map<String, Path> files = new HashMap<>();
    for (String directory : SOURCES) {
      try (Stream<Path> paths = Files.walk(ROOT.resolve(directory))) {
        paths.forEach(path -> files.put(path.getFileName().toString(), path));
      }
    }
    return files;
  }
}
