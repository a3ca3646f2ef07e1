package io.restante.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The process of a system in the comparison. It ends with the benchmark, also after a failure. */
public final class PeerProcess implements AutoCloseable {
  private static final Duration START_LIMIT = Duration.ofMinutes(1);
  private static final Duration STOP_GRACE = Duration.ofSeconds(20);

  private final String name;
  private final Path log;
  private final Process process;

  private PeerProcess(String name, Path log, Process process) {
    this.name = name;
    this.log = log;
    this.process = process;
  }

  /** Starts a process, whose output goes to the log. */
  public static PeerProcess start(String name, Path log, ProcessBuilder command) {
    try {
      Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
      return new PeerProcess(name, log, process);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot start " + name + ".", e);
    }
  }

  /**
   * Returns the command of a Java program that is on the class path of the benchmark.
   *
   * @param arguments the options of the JVM, the main class and its arguments
   */
  public static ProcessBuilder java(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Compilers.THREADS,
                "-cp",
                System.getProperty("java.class.path")));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** Waits until the process has ended. Fails if it reports an error. */
  public void awaitEnd() {
    awaitEnd(START_LIMIT);
  }

  /** Does the same with another time limit. */
  public void awaitEnd(Duration limit) {
    try {
      if (process.waitFor(limit.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    close();
    throw new IllegalStateException(name + " failed. Its output is in " + log + ".");
  }

  /** Waits until the process accepts connections at a port. */
  public void awaitPort(int port) {
    long deadline = System.nanoTime() + START_LIMIT.toNanos();
    while (System.nanoTime() < deadline && process.isAlive()) {
      try (Socket probe = new Socket()) {
        probe.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return;
      } catch (IOException notYet) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
    close();
    throw new IllegalStateException(name + " did not start. Its output is in " + log + ".");
  }

  /** Returns the processor time that the process has used. */
  public Duration cpu() {
    return Servers.cpu(process.pid());
  }

  /** Stops the process, and kills it if it has not ended after a while. */
  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(STOP_GRACE.toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
