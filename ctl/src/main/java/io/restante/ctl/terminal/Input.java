package io.restante.ctl.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The content of a file or of the standard input.
 *
 * @param name the name for messages
 */
public record Input(String name, byte[] bytes) {
  private static final int MIB = 1 << 20;

  static Input of(String name, Path file, int limit) {
    try (InputStream stream = open(name, file)) {
      return of(name, stream, limit);
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  static InputStream open(String name, Path file) {
    try {
      return Files.newInputStream(file);
    } catch (NoSuchFileException e) {
      throw Failure.invalid("The file " + name + " does not exist.");
    } catch (AccessDeniedException e) {
      throw Failure.invalid("You have no permission to read " + name + ".");
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  static Input of(String name, InputStream stream, int limit) {
    try {
      byte[] bytes = stream.readNBytes(limit + 1);
      if (bytes.length > limit) {
        throw Failure.invalid(
            "%s is larger than the limit of %s."
                .formatted(name, limit < MIB ? (limit >> 10) + " KiB" : (limit / MIB) + " MiB"));
      }
      return new Input(name, bytes);
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  /** Returns the text, which is UTF-8 or UTF-16, without a byte order mark. */
  public String text() {
    Charset charset = charsetOf(bytes);
    CharBuffer text = CharBuffer.allocate(bytes.length);
    CoderResult result = charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true);
    String read = text.flip().toString();
    if (result.isError()) {
      throw Failure.invalid(
          "%s:%s: This line is not %s. Save the file as UTF-8."
              .formatted(name, (read + '.').lines().count(), charset));
    }
    return read.startsWith("\uFEFF") ? read.substring(1) : read;
  }

  /** Without a mark, UTF-16 shows in the zero byte of the first character, which is ASCII. */
  static Charset charsetOf(byte[] bytes) {
    if (bytes.length < 2) {
      return UTF_8;
    }
    int first = Byte.toUnsignedInt(bytes[0]);
    int second = Byte.toUnsignedInt(bytes[1]);
    if ((first == 0xFE && second == 0xFF) || first == 0) {
      return StandardCharsets.UTF_16BE;
    }
    return (first == 0xFF && second == 0xFE) || second == 0 ? StandardCharsets.UTF_16LE : UTF_8;
  }

  static Failure unreadable(String name, IOException cause) {
    return Failure.invalid(name + " cannot be read: " + Failure.reason(cause) + ".");
  }
}
