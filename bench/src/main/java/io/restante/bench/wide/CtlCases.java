package io.restante.bench.wide;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The cases of {@code restantectl}. Each command starts a JVM, as it does for an operator. */
final class CtlCases {
  private CtlCases() {}

  /** Returns the steps of a command that handles each item of the input. */
  static Consumer<CaseTrial> ctl(Consumer<CaseTrial> input, String command) {
    return input.andThen(trial -> trial.time(() -> run(trial, command)));
  }

  /** Does the same, and checks that the output has at least a line for each item. */
  static Consumer<CaseTrial> ctlLines(Consumer<CaseTrial> input, String command) {
    return ctl(input, command).andThen(trial -> expectLines(trial, trial.file("output.log")));
  }

  /** Returns the steps of a command that writes at least a line for each item into its file. */
  static Consumer<CaseTrial> ctlFile(Consumer<CaseTrial> input, String command) {
    return ctl(input, command + " --output FILE").andThen(trial -> expectLines(trial, file(trial)));
  }

  /** Times an {@code apply} that finds all its principals unchanged. */
  static void applyPrincipalsAgain(CaseTrial trial) {
    writePrincipals(trial);
    // With a domain, the command would leave the principals out.
    List<String> apply = words(trial, "apply FILE");
    trial.execute(apply);
    trial.time(() -> trial.execute(apply));
  }

  /** Runs a command in the domain of the trial. */
  private static void run(CaseTrial trial, String command) {
    trial.execute(words(trial, command + " --domain " + trial.domain()));
  }

  /** Returns the command line. The word {@code FILE} stands for the file of the trial. */
  private static List<String> words(CaseTrial trial, String command) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> words = new ArrayList<>(List.of(java, "-jar", trial.build().ctl().toString()));
    for (String word : command.split(" ", -1)) {
      words.add(
          switch (word) {
            case "FILE" -> file(trial).toString();
            case "SIZE" -> Integer.toString(trial.size());
            default -> word;
          });
    }
    return words;
  }

  static void writeDefinitions(CaseTrial trial) {
    Map<String, ?> queues =
        IntStream.range(0, trial.size())
            .boxed()
            .collect(Collectors.toMap(i -> "q" + i, _ -> Map.of("maxAttempts", 5)));
    Map<String, ?> file = Map.of("domains", Map.of(trial.domain(), Map.of("queues", queues)));
    write(trial, Stream.of(file));
  }

  static void writeAppliedDefinitions(CaseTrial trial) {
    QueueCases.createMany(trial);
    writeDefinitions(trial);
  }

  /** Writes principals with a grant each. Their names are unique in the installation. */
  private static void writePrincipals(CaseTrial trial) {
    Map<String, ?> grant =
        Map.of("domain", trial.domain(), "capability", "queue:enqueue", "resource", "queues/q");
    Map<String, ?> principal = Map.of("kind", "APPLICATION", "grants", List.of(grant));
    Map<String, ?> principals =
        IntStream.range(0, trial.size())
            .boxed()
            .collect(Collectors.toMap(i -> trial.domain() + "-" + i, _ -> principal));
    write(
        trial,
        Stream.of(Map.of("domains", Map.of(trial.domain(), Map.of()), "principals", principals)));
  }

  static void writeMessages(CaseTrial trial) {
    QueueCases.create(trial);
    write(trial, IntStream.range(0, trial.size()).mapToObj(i -> QueueCases.message(trial, i)));
  }

  private static Path file(CaseTrial trial) {
    return trial.file("file");
  }

  private static void write(CaseTrial trial, Stream<?> lines) {
    try {
      Files.write(file(trial), lines.map(CaseTrial::json).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void expectLines(CaseTrial trial, Path file) {
    try (Stream<String> lines = Files.lines(file)) {
      CaseTrial.expect(trial.size(), lines.limit(trial.size()).count());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
