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

/**
 * Each dialog of the console that writes has an {@link OutdatedDialog} or a {@link DialogCase}.
 * Each dialog and each command that destroys items has a {@link DestructiveAction}.
 */
class DialogCasesTest {

  private static final Path SCRIPTS = Path.of("../console/src/main/webapp/js");

  /** The start of a function at the top of a file. */
  private static final Pattern FUNCTION = Pattern.compile("(?m)^(?:export )?(?:async )?function ");

  private static final Pattern CALL = Pattern.compile("(?m)^ +call[:,(]|[{,] call:");
  private static final Pattern TITLE = Pattern.compile("(?m)^ +title[:,]");

  private static final Path COMMANDS = Path.of("../ctl/src/main/java");

  /** These red buttons end one setting, principal or process, or send the ids of their items. */
  private static final String DIALOGS_WITHOUT_A_COUNT =
      "(installation|principals|sagas|schedules|pushes|(mailbox-)?forwards|inbox)\\..*";

  /**
   * The same holds for these commands. The plan of {@code apply} deletes no resource with items.
   */
  private static final String COMMANDS_WITHOUT_A_COUNT =
      "(Apply|Commit|Grant|Inbox|Issuer|Push|Restored|Saga|Token|Upgrade|Webhook)Command";

  @Test
  void eachRedButtonHasACaseOfTheContract() throws IOException {
    assertThat(functions())
        .allSatisfy(
            (name, code) -> {
              if (code.contains("danger: true") && !name.matches(DIALOGS_WITHOUT_A_COUNT)) {
                assertThat(DestructiveAction.dialogs().map(each -> each.function())).contains(name);
              }
            });
  }

  @Test
  void eachCommandWithAConfirmationHasACaseOfTheContract() throws IOException {
    List<String> words =
        Stream.of(DestructiveAction.values())
            .flatMap(action -> Stream.of(action.command.split(" ", -1)))
            .toList();
    try (Stream<Path> files = Files.walk(COMMANDS)) {
      for (Path file : files.filter(each -> each.toString().endsWith("Command.java")).toList()) {
        String name = file.getFileName().toString().replace(".java", "");
        String code = Files.readString(file);
        if (code.matches("(?s).*(\"--yes\"|Confirmation ).*")
            && !name.matches(COMMANDS_WITHOUT_A_COUNT)) {
          assertThat(words).as(name).contains(code.split("name = \"|\",", 3)[1]);
        }
      }
    }
  }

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
      buttons.computeIfAbsent(each.function, key -> new HashSet<>()).add(each.inputs().button());
    }
    DestructiveAction.dialogs()
        .forEach(
            each ->
                buttons
                    .computeIfAbsent(each.function(), key -> new HashSet<>())
                    .add(new DialogInputs(each.inputs()).button()));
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
    functions()
        .forEach(
            (name, code) -> {
              long calls = CALL.matcher(code).results().count();
              if (calls > 0) {
                // Several actions can share the code of their request, or a title.
                dialogs.put(name, Math.max(calls, TITLE.matcher(code).results().count()));
              }
            });
    return dialogs;
  }

  /** Returns the code of each {@code file.function}. */
  private static Map<String, String> functions() throws IOException {
    Map<String, String> functions = new TreeMap<>();
    try (Stream<Path> files = Files.walk(SCRIPTS)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String prefix = file.getFileName().toString().replace(".js", ".");
        for (String code : FUNCTION.split(Files.readString(file), -1)) {
          functions.put(prefix + code.split("\\W", 2)[0], code);
        }
      }
    }
    return functions;
  }
}
