package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A process of the operating system whose output goes to a file. */
final class ServerProcess {

  /**
   * The program that starts a command in a new session. It replaces itself by the command, so the
   * process id stays the same.
   */
  private static final Path SETSID = Path.of("/usr/bin/setsid");

  /** The substitute on macOS, which has no setsid. The command inherits the ignored signals. */
  private static final List<String> IGNORING_THE_TERMINAL =
      List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh");

  private static final int TAIL = 4_000;

  private final String name;
  private final Path output;
  private final Process process;

  private ServerProcess(String name, Path output, Process process) {
    this.name = name;
    this.output = output;
    this.process = process;
  }

  static ServerProcess start(
      String name,
      Path output,
      List<String> command,
      Path directory,
      Map<String, String> environment) {
    ProcessBuilder builder = builder(command, directory, environment);
    return start(name, output, builder.redirectOutput(output.toFile()));
  }

  /** Starts a process that prints to the output of this one, and writes the log itself. */
  static ServerProcess startInForeground(
      String name,
      Path log,
      List<String> command,
      Path directory,
      Map<String, String> environment) {
    ProcessBuilder builder = builder(command, directory, environment);
    return start(name, log, builder.redirectOutput(ProcessBuilder.Redirect.INHERIT));
  }

  private static ProcessBuilder builder(
      List<String> command, Path directory, Map<String, String> environment) {
    ProcessBuilder builder = new ProcessBuilder(detached(command)).directory(directory.toFile());
    builder.environment().putAll(environment);
    return builder.redirectErrorStream(true);
  }

  private static ServerProcess start(String name, Path output, ProcessBuilder builder) {
    try {
      return new ServerProcess(name, output, builder.start());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot start " + name, e);
    }
  }

  /**
   * Returns a command that the terminal's signals do not end. So Ctrl-C ends only the launcher,
   * which then stops its servers in order.
   */
  private static List<String> detached(List<String> command) {
    List<String> prefix =
        Files.isExecutable(SETSID) ? List.of(SETSID.toString()) : IGNORING_THE_TERMINAL;
    return Stream.concat(prefix.stream(), command.stream()).toList();
  }

  long pid() {
    return process.pid();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  int exitCode() {
    return process.exitValue();
  }

  /** Asks the process to end, and kills it if it has not ended after the grace period. */
  void stop(Duration grace) {
    process.destroy();
    if (!endsWithin(grace)) {
      kill();
    }
  }

  void kill() {
    process.destroyForcibly();
    if (!endsWithin(Duration.ofSeconds(30))) {
      throw failure("does not end although it was killed");
    }
  }

  void awaitEnd() {
    endsWithin(Duration.ofMillis(Long.MAX_VALUE));
  }

  boolean endsWithin(Duration limit) {
    try {
      return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting for the end of " + name, e);
    }
  }

  /**
   * Waits until the process has ended. Fails if it takes longer than the limit, or if its exit code
   * is not 0.
   */
  void awaitSuccess(Duration limit) {
    if (!endsWithin(limit)) {
      kill();
      throw failure("took longer than " + limit.toSeconds() + " s");
    }
    if (process.exitValue() != 0) {
      throw failure("ended with code " + process.exitValue());
    }
  }

  IllegalStateException failure(String what) {
    return new IllegalStateException(name + " " + what + ". The end of " + output + ":\n" + tail());
  }

  private String tail() {
    try {
      String all = Files.readString(output, StandardCharsets.ISO_8859_1);
      return all.substring(Math.max(0, all.length() - TAIL));
    } catch (IOException e) {
      return "(not readable: " + Output.reason(e) + ")";
    }
  }
}
