package io.restante.test.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each Java example of the docs is a part of a class in this package, so the build compiles it. The
 * examples of the clients are parts of their tests. If this test fails, change the class and copy
 * it to the page.
 */
class DocumentedExamplesIT {

  private static final Path ROOT = Path.of("..");
  private static final Path SHOP = Path.of("src/test/java/io/restante/test/shop");
  private static final Path DISPATCH = ROOT.resolve("example/dispatch");
  private static final Pattern EXAMPLE = Pattern.compile("(?s)```java\\R(.*?)```");

  @Test
  void examplesOfTheDocsArePartsOfCompiledClasses() throws IOException {
    List<String> classes = read(SHOP, 1, ".java");
    classes.addAll(read(SHOP.resolveSibling("amqp/examples"), 1, ".java"));
    classes.addAll(read(SHOP.resolveSibling("jms/portable"), 1, ".java"));
    classes.addAll(read(SHOP.resolveSibling("jms/readme"), 1, ".java"));
    classes.addAll(read(DISPATCH.resolve("src"), Integer.MAX_VALUE, ".java"));
    List<String> pages = read(ROOT, 1, ".md");
    pages.addAll(read(ROOT.resolve("docs"), 2, ".md"));

    assertExamplesAreIn(pages, classes);
  }

  @Test
  void examplesOfTheClientsArePartsOfTests() throws IOException {
    List<String> classes = read(SHOP.resolveSibling("client"), Integer.MAX_VALUE, ".java");
    try (Stream<Path> modules = Files.walk(ROOT.resolve("client"), 2)) {
      for (Path tests :
          modules.map(module -> module.resolve("src/test")).filter(Files::exists).toList()) {
        classes.addAll(read(tests, Integer.MAX_VALUE, ".java"));
      }
    }

    assertExamplesAreIn(read(ROOT.resolve("client"), 2, "README.md"), classes);
  }

  @Test
  void guideOfTheBackendShowsTheFilesOfItsExample() throws IOException {
    String guide = lines(Files.readString(ROOT.resolve("docs/guides/backend.md")));

    for (String file : List.of("restante.yaml", "device.mjs")) {
      assertThat(guide).as(file).contains(lines(Files.readString(DISPATCH.resolve(file))));
    }
  }

  private static void assertExamplesAreIn(List<String> pages, List<String> classes) {
    String code = lines(String.join("", classes));
    List<String> examples =
        pages.stream()
            .flatMap(page -> EXAMPLE.matcher(page).results())
            .map(match -> match.group(1))
            .toList();

    assertThat(examples).hasSizeGreaterThan(3);
    assertThat(examples).allMatch(example -> code.contains(lines(example)), "part of a class");
  }

  private static List<String> read(Path directory, int depth, String suffix) throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(directory, depth)) {
      for (Path file : paths.filter(path -> path.toString().endsWith(suffix)).toList()) {
        texts.add(Files.readString(file));
      }
    }
    return texts;
  }

  /** Leaves out indentation and empty lines. */
  private static String lines(String code) {
    return code.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("\n", "\n", "\n"));
  }
}
