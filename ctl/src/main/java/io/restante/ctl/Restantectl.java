package io.restante.ctl;

import io.restante.ctl.command.Commands;
import io.restante.ctl.terminal.ExitCode;
import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Terminal;
import io.restante.error.ValidationFailedException;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The entry point of {@code restantectl}. */
public final class Restantectl {
  private Restantectl() {}

  /** Runs one command, and ends the process with its exit code. */
  public static void main(String[] arguments) {
    // System.out would hide a failed write, and receive would acknowledge a message that is lost.
    Terminal terminal =
        new Terminal(
            System.in,
            new FileOutputStream(FileDescriptor.out),
            new FileOutputStream(FileDescriptor.err),
            System.getenv(),
            Path.of(""));
    if (isInteractive()) {
      terminal.withPerson();
    }
    int exitCode = exitCode(terminal, () -> Commands.run(terminal, Utf8Arguments.of(arguments)));
    // An exit waits 300 ms for threads in native code, such as that of an HTTP client.
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().endsWith("-SelectorManager"))
        .forEach(Thread::interrupt);
    System.exit(exitCode);
  }

  @SuppressWarnings("SystemConsoleNull") // Java 25 has no console without a terminal.
  private static boolean isInteractive() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** Runs one command in this process, and returns its exit code. */
  public static int run(Terminal terminal, String... arguments) {
    return exitCode(terminal, () -> Commands.run(terminal, arguments));
  }

  private static int exitCode(Terminal terminal, Supplier<ExitCode> command) {
    try {
      return command.get().number();
    } catch (Failure failure) {
      failure.lines().forEach(terminal::note);
      return failure.exitCode().number();
    } catch (ValidationFailedException wrong) {
      terminal.note(wrong.getMessage() + '.');
      return ExitCode.INVALID.number();
    } catch (OutOfMemoryError e) {
      terminal.note("The memory is used up. Set JAVA_TOOL_OPTIONS=-Xmx2g, or use --domain.");
      return ExitCode.INTERNAL.number();
    } catch (RuntimeException bug) {
      String place = Stream.of(bug.getStackTrace()).findFirst().map(at -> " at " + at).orElse("");
      terminal.note("Internal error. Please report it: " + bug + place);
      return ExitCode.INTERNAL.number();
    }
  }
}
