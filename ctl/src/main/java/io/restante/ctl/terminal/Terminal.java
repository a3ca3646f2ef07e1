package io.restante.ctl.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The surroundings of a command. All output is UTF-8, in any locale, and no control character of a
 * text reaches the terminal.
 */
public final class Terminal {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final InputStream in;
  private final OutputStream out;
  private final OutputStream err;
  private final Map<String, String> environment;
  private final Path directory;
  private Long lastProgress;

  /**
   * @param out must report failed writes, which a {@code PrintStream} does not
   * @param directory relative paths begin here
   */
  public Terminal(
      InputStream in,
      OutputStream out,
      OutputStream err,
      Map<String, String> environment,
      Path directory) {
    this.in = in;
    this.out = out;
    this.err = err;
    this.environment = environment;
    this.directory = directory;
  }

  public Map<String, String> environment() {
    return environment;
  }

  /** Returns a variable of the environment. A blank one counts as absent. */
  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name)).map(String::strip).filter(v -> !v.isEmpty());
  }

  public Path path(String name) {
    try {
      return directory.resolve(name);
    } catch (InvalidPathException e) {
      throw Failure.invalid(
          name + " is not a path in this locale. Set LC_ALL=C.UTF-8, or rename the file.");
    }
  }

  /** Reads a file, or the standard input if the name is {@code -}. */
  public Input read(String name, int limitBytes) {
    return name.equals("-")
        ? Input.of("standard input", in, limitBytes)
        : Input.of(name, path(name), limitBytes);
  }

  /** Writes a line of the result. If this method returns, the line has left the process. */
  public void print(String line) {
    try {
      write(out, line);
    } catch (IOException e) {
      throw new Failure(ExitCode.OUTPUT, "The output cannot be written: " + e.getMessage() + ".");
    }
  }

  /**
   * Writes a file. It gets its name when it is complete, because a part of some definitions would
   * prune the rest.
   */
  public void writeFile(String name, List<String> lines) {
    Path file = path(name);
    Path draft = file.resolveSibling("." + UUID.randomUUID() + ".new");
    try {
      try {
        Files.write(draft, lines);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      throw new Failure(
          ExitCode.OUTPUT,
          name + " cannot be written. Check that its directory exists, has room and is writable.");
    }
  }

  /** Writes a line for people to the standard error. */
  public void note(String line) {
    try {
      write(err, line);
    } catch (IOException ignored) {
      // No stream is left to report it, and the result does not depend on notes.
    }
  }

  /** Writes a note at most once in a second, so that short work prints none. */
  public void progress(String line) {
    if (lastProgress == null) {
      lastProgress = System.nanoTime();
    } else if (System.nanoTime() - lastProgress >= PROGRESS_NANOS) {
      lastProgress = System.nanoTime();
      note(line);
    }
  }

  private static void write(OutputStream stream, String line) throws IOException {
    stream.write((Texts.visible(line) + '\n').getBytes(UTF_8));
    stream.flush();
  }
}
