package io.restante.test.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each dialog of the console that writes has an {@link OutdatedDialog} or a {@link DialogCase}. */
class DialogCasesTest {

  private static final Path SCRIPTS = Path.of("../console/src/main/webapp/js");

  /** The start of a function at the top of a file. */
  private static final Pattern FUNCTION = Pattern.compile("(?m)^(?:export )?(?:async )?function ");

  private static final Pattern CALL = Pattern.compile("(?m)^ +call[:,(]|[{,] call:");
  private static final Pattern TITLE = Pattern.compile("(?m)^ +title[:,]");

  @Test
  void eachDialogHasACase() throws IOException {
    Map<String, Long> dialogs = dialogs();
    Map<String, Set<String>> buttons = buttonsWithCases();

    assertThat(buttons.keySet()).containsExactlyInAnyOrderElementsOf(dialogs.keySet());
    dialogs.forEach(
        (function, count) ->
            assertThat(buttons.get(function))
                .as("dialogs of %s with a case", function)
                .hasSizeGreaterThanOrEqualTo(count.intValue()));
  }

  private static Map<String, Set<String>> buttonsWithCases() {
    Map<String, Set<String>> buttons = new TreeMap<>();
    for (OutdatedDialog each : OutdatedDialog.values()) {
      buttons.computeIfAbsent(each.function, key -> new HashSet<>()).add(each.button());
    }
    for (Method test : OutdatedInstallationDialogsIT.class.getDeclaredMethods()) {
      for (DialogCase each : test.getAnnotationsByType(DialogCase.class)) {
        buttons
            .computeIfAbsent(each.function(), key -> new HashSet<>())
            .addAll(List.of(each.buttons()));
      }
    }
    return buttons;
  }

  /** Returns the number of actions of each {@code file.function} that has a request. */
  private static Map<String, Long> dialogs() throws IOException {
    Map<String, Long> dialogs = new TreeMap<>();
    try (Stream<Path> files = Files.walk(SCRIPTS)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String prefix = file.getFileName().toString().replace(".js", ".");
        for (String function : FUNCTION.split(Files.readString(file), -1)) {
          long calls = CALL.matcher(function).results().count();
          if (calls > 0) {
            // Several actions can share the code of their request, or a title.
            long titles = TITLE.matcher(function).results().count();
            dialogs.put(prefix + function.split("\\W", 2)[0], Math.max(calls, titles));
          }
        }
      }
    }
    return dialogs;
  }
}
