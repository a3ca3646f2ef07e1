package io.restante.ctl.terminal;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;

/** Reads text as {@link Input} does, but holds only one line. */
public final class Lines implements AutoCloseable {

  private final String name;
  private final int longest;
  private final BufferedReader text;
  private long number;
  private int last;

  Lines(String name, InputStream stream, int longest) {
    this.name = name;
    this.longest = longest;
    try {
      InputStream bytes = new BufferedInputStream(stream);
      bytes.mark(2);
      // A person may answer with one line break, so the second byte must not always be awaited.
      int first = bytes.read();
      byte[] start =
          first == '\n' && bytes.available() == 0
              ? new byte[0]
              : new byte[] {(byte) first, (byte) bytes.read()};
      bytes.reset();
      text = new BufferedReader(new InputStreamReader(bytes, Input.charsetOf(start).newDecoder()));
    } catch (IOException e) {
      throw Input.unreadable(name, e);
    }
  }

  /** Returns the next line, or nothing after the last one. */
  public Optional<String> next() {
    number++;
    StringBuilder line = new StringBuilder();
    int c = read();
    if (c == '\n' && last == '\r') {
      c = read();
    }
    for (; c >= 0 && c != '\n' && c != '\r'; c = read()) {
      if (line.length() == longest) {
        throw Failure.invalid(
            place(number) + "This line is longer than the limit of " + (longest >> 20) + " MiB.");
      }
      if (c != '\uFEFF' || !line.isEmpty()) {
        line.append((char) c);
      }
    }
    last = c;
    return c < 0 && line.isEmpty() ? Optional.empty() : Optional.of(line.toString());
  }

  /** Returns the number of the last line that was read. */
  public long number() {
    return number;
  }

  /** Returns the beginning of an error about a line. */
  public String place(long line) {
    return name + ":" + line + ": ";
  }

  private int read() {
    try {
      return text.read();
    } catch (CharacterCodingException e) {
      throw Failure.invalid(
          place(number) + "This line or a later one is not UTF-8. Save the file as UTF-8.");
    } catch (IOException e) {
      throw Input.unreadable(name, e);
    }
  }

  @Override
  public void close() {
    try {
      text.close();
    } catch (IOException e) {
      throw Input.unreadable(name, e);
    }
  }
}
