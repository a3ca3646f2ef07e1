package io.restante.ctl.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The surroundings of a command. All output is UTF-8, in any locale, and no control character of a
 * text reaches the terminal.
 */
public final class Terminal {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int LONGEST_ANSWER = 1 << 20;

  private final InputStream in;
  private final OutputStream out;
  private final OutputStream err;
  private final Map<String, String> environment;
  private final Path directory;
  private Long lastProgress;
  private boolean hasPerson;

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

  /** Notes that a person reads the output, and can answer on the standard input. */
  public Terminal withPerson() {
    hasPerson = true;
    return this;
  }

  public boolean hasPerson() {
    return hasPerson;
  }

  /** Returns true if the answer to a question is yes. */
  public boolean confirms(String question) {
    note(question + " [y/N]");
    try (Lines answers = lines("-", LONGEST_ANSWER)) {
      return answers.next().filter(answer -> answer.strip().matches("(?i)y|yes")).isPresent();
    }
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

  /** Opens a file of any size, or the standard input if the name is {@code -}. */
  public Lines lines(String name, int longestLine) {
    return name.equals("-")
        ? new Lines("standard input", in, longestLine)
        : new Lines(name, Input.open(name, path(name)), longestLine);
  }

  /** Writes bytes as they are. Refuses control characters if a person reads them. */
  public void printRaw(byte[] bytes) {
    if (hasPerson
        && new String(bytes, UTF_8)
            .replace('\t', ' ')
            .lines()
            .anyMatch(line -> !Texts.visible(line).equals(line))) {
      throw Failure.invalid("The payload has control characters. Redirect the output to a file.");
    }
    send(bytes);
  }

  /** Writes a line of the result. If this method returns, the line has left the process. */
  public void print(String line) {
    send(bytesOf(line));
  }

  private void send(byte[] bytes) {
    try {
      out.write(bytes);
      out.flush();
    } catch (IOException e) {
      throw new Failure(
          ExitCode.OUTPUT, "The output cannot be written: " + Failure.reason(e) + ".");
    }
  }

  /**
   * Writes a file. It gets its name when it is complete, because a part of some definitions would
   * prune the rest.
   */
  public void writeFile(String name, List<String> lines) {
    writeFile(name, lines::forEach);
  }

  /** Writes a file of any size in the same way. The source passes each line to its argument. */
  public void writeFile(String name, Consumer<Consumer<String>> source) {
    Path file = path(name);
    Path draft = file.resolveSibling("." + UUID.randomUUID() + ".new");
    try {
      try {
        try (Writer text = Files.newBufferedWriter(draft)) {
          source.accept(line -> append(text, line));
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException | UncheckedIOException e) {
      throw new Failure(
          ExitCode.OUTPUT,
          name + " cannot be written. Check that its directory exists, has room and is writable.");
    }
  }

  /** Writes a line for people to the standard error. */
  public void note(String line) {
    try {
      err.write(bytesOf(line));
      err.flush();
    } catch (IOException ignored) {
      // No stream is left to report it, and the result does not depend on notes.
    }
  }

  /** Writes a note at most once in a second, so that short work prints none. */
  public synchronized void progress(String line) {
    if (lastProgress == null) {
      lastProgress = System.nanoTime();
    } else if (System.nanoTime() - lastProgress >= PROGRESS_NANOS) {
      lastProgress = System.nanoTime();
      note(line);
    }
  }

  private static byte[] bytesOf(String line) {
    return (Texts.visible(line) + '\n').getBytes(UTF_8);
  }

  private static void append(Writer text, String line) {
    try {
      text.append(line).append(System.lineSeparator());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
