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
  static Consumer<Trial> ctl(Consumer<Trial> input, String command) {
    return input.andThen(trial -> trial.time(() -> run(trial, command)));
  }

  /** Does the same, and checks that the output has at least a line for each item. */
  static Consumer<Trial> ctlLines(Consumer<Trial> input, String command) {
    return ctl(input, command).andThen(trial -> expectLines(trial, trial.file("output.log")));
  }

  /** Returns the steps of a command that writes at least a line for each item into its file. */
  static Consumer<Trial> ctlFile(Consumer<Trial> input, String command) {
    return ctl(input, command + " --output FILE").andThen(trial -> expectLines(trial, file(trial)));
  }

  /** Runs a command in the domain of the trial. The word {@code FILE} stands for its file. */
  private static void run(Trial trial, String command) {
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
    words.addAll(List.of("--domain", trial.domain()));
    trial.execute(words);
  }

  static void writeDefinitions(Trial trial) {
    Map<String, ?> queues =
        IntStream.range(0, trial.size())
            .boxed()
            .collect(Collectors.toMap(i -> "q" + i, _ -> Map.of("maxAttempts", 5)));
    Map<String, ?> file = Map.of("domains", Map.of(trial.domain(), Map.of("queues", queues)));
    write(trial, Stream.of(file));
  }

  static void writeAppliedDefinitions(Trial trial) {
    QueueCases.createMany(trial);
    writeDefinitions(trial);
  }

  static void writeMessages(Trial trial) {
    QueueCases.create(trial);
    write(trial, IntStream.range(0, trial.size()).mapToObj(i -> QueueCases.message(trial, i)));
  }

  private static Path file(Trial trial) {
    return trial.file("file");
  }

  private static void write(Trial trial, Stream<?> lines) {
    try {
      Files.write(file(trial), lines.map(Trial::json).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void expectLines(Trial trial, Path file) {
    try (Stream<String> lines = Files.lines(file)) {
      Trial.expect(trial.size(), lines.limit(trial.size()).count());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
