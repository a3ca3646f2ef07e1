package io.restante.test.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;

/** A worker that runs in its own process. */
final class WorkerProcess implements AutoCloseable {

  private final ProcessBuilder command;
  private final Path output;
  private Process process;

  WorkerProcess(ProcessBuilder command, Path output) throws IOException {
    this.command =
        command.redirectErrorStream(true).redirectOutput(Redirect.appendTo(output.toFile()));
    this.output = output;
    process = command.start();
  }

  /** Returns how often the worker has printed an outcome. Fails if it has ended by itself. */
  long count(String outcome) throws IOException {
    boolean alive = process.isAlive();
    String printed = Files.readString(output);
    assertThat(alive).as("%s runs. It printed:%n%s", command.command(), printed).isTrue();
    return printed.lines().filter(line -> line.endsWith(" " + outcome)).count();
  }

  void killAndStart() throws IOException {
    close();
    process = command.start();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
