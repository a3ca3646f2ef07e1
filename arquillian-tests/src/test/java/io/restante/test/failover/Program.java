package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionFactory;

/** A process of one of Debian's programs, whose output goes to a file. */
final class Program implements AutoCloseable {

  static final boolean AS_ROOT = System.getProperty("user.name").equals("root");

  private static final int TAIL = 4_000;

  private final Process process;
  private final Path log;

  Program(ProcessBuilder command, Path log) {
    this.log = log;
    try {
      process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    } catch (IOException e) {
      throw new UncheckedIOException("Install the packages of .ci/packages", e);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  /** Runs a command of the shell, and returns its output. */
  static String shell(String command, Path directory) {
    ProcessBuilder bash = new ProcessBuilder("bash", "-e", "-o", "pipefail", "-c", command);
    try (Program program = new Program(bash, directory.resolve("shell.log"))) {
      program.awaitEnd();
      assertThat(program.process.exitValue()).as("%s: %s", command, program.output()).isZero();
      return program.output();
    }
  }

  /** Returns a wait that is long enough for a busy machine, and leaves the processor to it. */
  static ConditionFactory patiently() {
    return await()
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(100))
        .atMost(Duration.ofMinutes(4));
  }

  /** Waits until the condition is true. Fails at once if the process ends. */
  void awaitThat(Callable<Boolean> condition) {
    patiently().until(() -> !process.isAlive() || condition.call());
    assertThat(process.isAlive()).as(this::tail).isTrue();
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String name) {
    shell("kill -%s %d".formatted(name, process.pid()), log.getParent());
  }

  /** Sends SIGTERM, and waits for the end. */
  void stop() {
    process.destroy();
    awaitEnd();
  }

  /** Sends SIGKILL, and waits for the end. */
  @Override
  public void close() {
    process.destroyForcibly();
    awaitEnd();
  }

  private void awaitEnd() {
    patiently().until(() -> !process.isAlive());
  }

  private String tail() {
    String all = output();
    return "the end of %s:%n%s".formatted(log, all.substring(Math.max(0, all.length() - TAIL)));
  }

  String output() {
    try {
      return Files.readString(log, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
