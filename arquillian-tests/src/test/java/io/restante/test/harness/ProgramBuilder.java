package io.restante.test.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The command of a {@link Program}. It can be started several times. */
public final class ProgramBuilder {
  private final ProcessBuilder builder;
  private Path output;
  private boolean appends;
  private Path errors;
  private Duration limit = Program.LIMIT;

  ProgramBuilder(List<String> words) {
    builder = new ProcessBuilder(new ArrayList<>(words));
  }

  /** Adds arguments. */
  public ProgramBuilder arguments(String... more) {
    builder.command().addAll(List.of(more));
    return this;
  }

  public ProgramBuilder in(Path workingDirectory) {
    builder.directory(workingDirectory.toFile());
    return this;
  }

  public ProgramBuilder variable(String name, String value) {
    return variables(Map.of(name, value));
  }

  public ProgramBuilder variables(Map<String, String> more) {
    return changeVariables(all -> all.putAll(more));
  }

  /** Changes the environment, which begins as that of the test. */
  public ProgramBuilder changeVariables(Consumer<Map<String, String>> change) {
    change.accept(builder.environment());
    return this;
  }

  /** Lets the program find the commands of a directory before all others. */
  public ProgramBuilder firstOnPath(Path directory) {
    return changeVariables(all -> all.put("PATH", directory + ":" + all.get("PATH")));
  }

  public ProgramBuilder input(Path file) {
    builder.redirectInput(file.toFile());
    return this;
  }

  /** Replaces a file by the output. By default, the output goes to a temporary file. */
  public ProgramBuilder output(Path file) {
    output = file;
    appends = false;
    return this;
  }

  public ProgramBuilder appendOutput(Path file) {
    output = file;
    appends = true;
    return this;
  }

  /** Appends the standard error to its own file. By default, it is a part of the output. */
  public ProgramBuilder errors(Path file) {
    errors = file;
    return this;
  }

  /** Keeps the standard error out of the output. A failure still shows it. */
  public ProgramBuilder errorsApart() {
    return errors(temporaryFile());
  }

  /** Sets the time limit of each wait for the program. */
  public ProgramBuilder limit(Duration time) {
    limit = time;
    return this;
  }

  /** Starts the program, and returns at once. */
  public Program start() {
    Path file = output == null ? temporaryFile() : output;
    builder.redirectOutput(appends ? Redirect.appendTo(file.toFile()) : Redirect.to(file.toFile()));
    if (errors == null) {
      builder.redirectErrorStream(true);
    } else {
      builder.redirectError(Redirect.appendTo(errors.toFile()));
    }
    String name = builder.command().get(0);
    try {
      return new Program(builder.command(), builder.start(), file, errors, limit);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot start " + name + ". See .ci/packages", e);
    }
  }

  /** Runs the program, which must succeed. Returns its output. */
  public String run() {
    return start().awaitSuccess();
  }

  private static Path temporaryFile() {
    try {
      Path file = Files.createTempFile("restante-program", ".log");
      file.toFile().deleteOnExit();
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
