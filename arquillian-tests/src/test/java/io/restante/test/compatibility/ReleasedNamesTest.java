package io.restante.test.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds each name of the last release in the sources of the product. Comments do not count. */
class ReleasedNamesTest {
  private static final Path SCRIPTS = Path.of("../jms-config/src/main/cli");
  private static final Path ZIP = Path.of("../release/src/main/zip");
  private static final Path EAR_POM = Path.of("../ear/pom.xml");

  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(#|//|/?\\*).*$");

  /** A string of Java or a constant of an enum. */
  private static final Pattern JAVA_TEXT =
      Pattern.compile("\"([\\w.:/-]+)\"|(?m:^\\s+([A-Z][A-Z_]+)[(,;\\n])");

  private static final Pattern SCRIPT_WORD =
      Pattern.compile("java:[\\w./]+|RESTANTE_\\w+|(?<=jms-queue=)[\\w.]+(?=:add)");

  /** The code joins some names, such as {@code "restante_" + kind + "_inconsistent"}. */
  private static final int MAX_PARTS = 4;

  private static final Set<String> TEXTS = new HashSet<>();
  private static final Set<String> DECLARED = new HashSet<>();

  @BeforeAll
  static void readSources() throws IOException {
    for (Path directory : List.of(SCRIPTS, ZIP.resolve("bin"), ZIP.resolve("lib"))) {
      for (Path file : files(directory)) {
        SCRIPT_WORD.matcher(code(file)).results().forEach(word -> TEXTS.add(word.group()));
      }
    }
    for (String module :
        List.of(
            "api",
            "ejb",
            "protocols",
            "web",
            "wildfly",
            "client",
            "jms-config",
            "tools/launcher",
            "ctl")) {
      for (Path file : files(Path.of("..", module))) {
        if (file.toString()
            .matches(".*/src/main/.*(\\.java|/spring-configuration-metadata\\.json)")) {
          String code = code(file);
          DECLARED.addAll(new DeclaredNames(file, code).lines());
          JAVA_TEXT.matcher(code).results().map(ReleasedNamesTest::text).forEach(TEXTS::add);
        }
      }
    }
  }

  @Test
  void eachReleasedNameIsThere() throws IOException {
    List<String> names = Files.readAllLines(Baseline.INTERFACES.resolve("names.txt"));

    assertThat(names)
        .hasSizeGreaterThan(100)
        .filteredOn(line -> !isThere(line))
        .containsExactlyInAnyOrderElementsOf(Baseline.PREVIOUS.exceptions("name"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "setting restante.stream.limit",
        "variable RESTANTE_DB_ADDRESS",
        "metric restante_queue_unsound",
        "audit mailbox.destroy",
        "jndi java:global/restante/restante-ejb/LettersBean!io.restante.mailbox.Mailboxes",
        "jndi java:global/restante/restante-ejb/MailboxesBean!io.restante.queue.Mailboxes",
        "archive letters.ear",
        "archive restante-letters.war",
        "bean MaintenanceTask",
        "logger io.restante.mailbox.Mailboxes",
        "main-class io.restante.KeyFileCommand",
        "task expire letters",
        "jms-queue restante.dlq.letters",
        "script 45-proxy.cli"
      })
  void otherNameIsNotFound(String line) {
    assertThat(isThere(line)).isFalse();
  }

  private static boolean isThere(String line) {
    String name = line.substring(line.indexOf(' ') + 1);
    if (line.matches("(bean |logger |main-class |task |jndi java:global/).*")) {
      return DECLARED.contains(line);
    }
    if (line.startsWith("archive ")) {
      return isArchive(name);
    }
    if (line.startsWith("script ")) {
      return Files.exists(SCRIPTS.resolve(name)) || Files.exists(ZIP.resolve(name));
    }
    if (line.startsWith("variable RESTANTE_TEST_")) {
      // The JUnit extension derives these variables from the names of its settings.
      return isJoined(name.toLowerCase(Locale.ROOT).replace('_', '.'), 2);
    }
    if (line.startsWith("metric ") && TEXTS.contains(name.replaceFirst("_total$", ""))) {
      // The exporter adds this end to the name of a counter.
      return true;
    }
    return isJoined(name, line.matches("(metric|setting|audit) .*") ? MAX_PARTS : 1);
  }

  private static boolean isArchive(String name) {
    String pom = code(EAR_POM);
    String base = name.replace(".ear", "");
    return name.endsWith(".ear")
        ? pom.contains("<finalName>" + base + "<") && pom.contains("<applicationName>" + base + "<")
        : pom.contains("<bundleFileName>" + name + "<");
  }

  private static boolean isJoined(String name, int parts) {
    return TEXTS.contains(name)
        || (parts > 1
            && IntStream.range(1, name.length())
                .anyMatch(
                    end ->
                        TEXTS.contains(name.substring(0, end))
                            && isJoined(name.substring(end), parts - 1)));
  }

  private static String text(MatchResult found) {
    return found.group(1) != null
        ? found.group(1)
        : found.group(2).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String code(Path file) {
    try {
      return COMMENT.matcher(Files.readString(file)).replaceAll("");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
