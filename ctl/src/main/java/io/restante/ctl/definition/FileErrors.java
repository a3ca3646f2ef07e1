package io.restante.ctl.definition;

import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Texts;
import io.restante.ctl.yaml.YamlException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the errors of a file, so that one run shows them all. */
final class FileErrors {
  private static final int MAX_SHOWN = 50;

  private final String source;
  private final List<YamlException> errors = new ArrayList<>();

  FileErrors(String source) {
    this.source = source;
  }

  /** Returns {@code file:line: }, or nothing for a definition from the command line. */
  static String place(String source, int line) {
    return source == null ? "" : source + ':' + line + ": ";
  }

  /** Runs a step, and keeps its error. */
  void attempt(Runnable step) {
    try {
      step.run();
    } catch (YamlException error) {
      errors.add(error);
    }
  }

  /** Adds an error. If the message begins with a field, the error is in the line of this field. */
  void add(Definition definition, String message) {
    String sentence = message.endsWith(".") ? message : message + '.';
    errors.add(
        new YamlException(definition.lineOf(message), definition.address() + ": " + sentence));
  }

  void throwIfAny() {
    if (errors.isEmpty()) {
      return;
    }
    List<String> all =
        errors.stream()
            .sorted(Comparator.comparingInt(YamlException::line))
            .map(error -> place(source, error.line()) + error.getMessage())
            .distinct()
            .toList();
    List<String> lines = new ArrayList<>(all.subList(0, Math.min(MAX_SHOWN, all.size())));
    if (source != null) {
      lines.add(source + " has " + Texts.count(all.size(), "error") + ". Nothing was changed.");
    }
    throw new Failure(ExitCode.INVALID, lines);
  }
}
