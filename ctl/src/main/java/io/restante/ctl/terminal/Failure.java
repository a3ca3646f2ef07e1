package io.restante.ctl.terminal;

import java.util.List;
import java.util.Objects;

/** Ends a command. Its lines name the cause and the next step. */
public final class Failure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode exitCode;
  private final List<String> lines;

  public Failure(ExitCode exitCode, List<String> lines) {
    super(String.join("\n", lines));
    this.exitCode = exitCode;
    this.lines = List.copyOf(lines);
  }

  public Failure(ExitCode exitCode, String message) {
    this(exitCode, List.of(message));
  }

  /** Returns the failure for a wrong command line or file. */
  public static Failure invalid(String message) {
    return new Failure(ExitCode.INVALID, message);
  }

  /** Returns the message of an exception, or the name of its class if it has none. */
  public static String reason(Throwable cause) {
    return Objects.requireNonNullElseGet(cause.getMessage(), cause::toString);
  }

  public ExitCode exitCode() {
    return exitCode;
  }

  public List<String> lines() {
    return lines;
  }
}
