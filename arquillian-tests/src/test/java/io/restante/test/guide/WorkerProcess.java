package io.restante.test.guide;

import io.restante.test.harness.Program;
import io.restante.test.harness.ProgramBuilder;

/** A worker that runs in its own process. */
final class WorkerProcess implements AutoCloseable {

  private final ProgramBuilder command;
  private Program process;

  WorkerProcess(ProgramBuilder command) {
    this.command = command;
    process = command.start();
  }

  /** Returns how often the worker has printed an outcome. Fails if it has ended by itself. */
  long count(String outcome) {
    process.requireAlive();
    return process.output().lines().filter(line -> line.endsWith(" " + outcome)).count();
  }

  void killAndStart() {
    close();
    process = command.start();
  }

  @Override
  public void close() {
    process.close();
  }
}
