package io.restante.test.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * A process that a test has started. Its output goes to a file, and a failure shows the end of it.
 * Each wait has a time limit, and the process is killed at the end of this JVM at the latest.
 */
public final class Program implements AutoCloseable {

  public static final boolean AS_ROOT = System.getProperty("user.name").equals("root");

  /** The programs of the JDK that runs the tests. */
  public static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

  static final Duration LIMIT = Duration.ofMinutes(4);

  private static final int TAIL = 4_000;
  private static final Set<Process> STARTED = ConcurrentHashMap.newKeySet();

  static {
    StopAtExit.register(() -> STARTED.forEach(Process::destroyForcibly));
  }

  private final List<String> command;
  private final Process process;
  private final Path output;
  private final Path errors;
  private final Duration limit;

  Program(List<String> command, Process process, Path output, Path errors, Duration limit) {
    this.command = List.copyOf(command);
    this.process = process;
    this.output = output;
    this.errors = errors;
    this.limit = limit;
    STARTED.removeIf(earlier -> !earlier.isAlive());
    STARTED.add(process);
  }

  public static ProgramBuilder of(String... command) {
    return of(List.of(command));
  }

  public static ProgramBuilder of(List<String> command) {
    return new ProgramBuilder(command);
  }

  /** Returns the command for a program of the JDK, such as {@code keytool}. */
  public static ProgramBuilder ofJdk(String name, String... arguments) {
    return of(JDK.resolve(name).toString()).arguments(arguments);
  }

  /**
   * Returns the command for a JVM, which lives too briefly to gain from the optimizing compiler.
   */
  public static ProgramBuilder java(String... arguments) {
    return ofJdk("java", "-XX:TieredStopAtLevel=1").arguments(arguments);
  }

  /** Returns the command for a class of the tests. */
  public static ProgramBuilder java(Class<?> main, String... jvmOptions) {
    return java(jvmOptions).arguments("-cp", System.getProperty("java.class.path"), main.getName());
  }

  /** Runs a script of Bash, which must succeed. Returns its output. */
  public static String shell(String script) {
    return of("bash", "-e", "-o", "pipefail", "-c", script).run();
  }

  /** Returns a wait that is long enough for a busy machine, and leaves the processor to it. */
  public static ConditionFactory patiently() {
    return await()
        .dontCatchUncaughtExceptions()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(100))
        .atMost(LIMIT);
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public void requireAlive() {
    assertThat(isAlive()).withFailMessage(() -> failure("has ended")).isTrue();
  }

  /** Waits until the condition is true. Fails at once if the process ends. */
  public void awaitThat(Callable<Boolean> condition) {
    patiently().atMost(limit).until(() -> !isAlive() || condition.call());
    requireAlive();
  }

  /** Waits until the output has a text, and returns the output. */
  public String awaitOutput(String text) {
    awaitThat(() -> output().contains(text));
    return output();
  }

  /** Closes the input, and waits until the program has succeeded. Returns its output. */
  public String awaitSuccess() {
    return awaitExit(0);
  }

  /** Closes the input, and waits until the program has ended with the code. Returns its output. */
  public String awaitExit(int code) {
    int actual = awaitEnd();
    assertThat(actual)
        .withFailMessage(() -> failure("has the exit code " + actual + " instead of " + code))
        .isEqualTo(code);
    return output();
  }

  /** Closes the input, and returns the exit code. At the time limit, kills it with its children. */
  public int awaitEnd() {
    try {
      process.getOutputStream().close();
      if (process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        return process.exitValue();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    killWithChildren();
    throw new AssertionError(failure("has not ended within " + limit.toSeconds() + " s"));
  }

  /** Sends a signal, such as {@code STOP}. */
  public void signal(String name) {
    shell("kill -%s %d".formatted(name, process.pid()));
  }

  /** Sends SIGTERM, and waits for the end. */
  public void stop() {
    process.destroy();
    awaitEnd();
  }

  /** Sends SIGKILL, and waits for the end. */
  @Override
  public void close() {
    process.destroyForcibly();
    awaitEnd();
  }

  /** Sends SIGKILL to the process and all that it has started, and waits for their end. */
  public void killWithChildren() {
    List<ProcessHandle> all =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    patiently().until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
  }

  public String output() {
    return read(output);
  }

  private String failure(String what) {
    return "%s %s.%n%s%n%s"
        .formatted(command, what, tail(output), errors == null ? "" : tail(errors));
  }

  private static String tail(Path file) {
    String all = read(file);
    return "The end of %s:%n%s".formatted(file, all.substring(Math.max(0, all.length() - TAIL)));
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
