package io.restante.server;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads variables as systemd reads an {@code EnvironmentFile}. Nothing is expanded or run. An error
 * names its line, but does not quote it, because it may have a password.
 *
 * <p>{@code restantectl preflight} has this class too, so it checks the values that a node gets.
 */
public final class EnvironmentFile {
  public static final int LARGEST = 1 << 20;

  private static final Pattern SKIPPED = Pattern.compile("(?:\\s++|[#;][^\n]*+)*+");
  private static final Pattern NAME = Pattern.compile("(export +)?([A-Za-z_]\\w*)[ \t]*=[ \t]*");

  private static final Pattern COMMENT = Pattern.compile("(^['\"]|\\s)#");
  private static final Pattern MISTYPED =
      Pattern.compile("^[\\x{2018}-\\x{201E}]|[\\x{A0}\\x{200B}\\x{FEFF}\\x{FFFD}]");

  private final String name;
  private final String text;
  private int at;

  /** Where the last value continues without quotes. */
  private int unquoted;

  private EnvironmentFile(String name, String text) {
    this.name = name;
    this.text = text.replaceFirst("^\\uFEFF", "").replace("\r\n", "\n").replace('\r', '\n');
  }

  static Map<String, String> read(Path file, Consumer<String> warnings) {
    return parse(file.toString(), bytes(file), warnings);
  }

  /** Returns the variables of a file, which must be UTF-8, as for systemd. */
  public static Map<String, String> parse(String name, byte[] bytes, Consumer<String> warnings) {
    if (IntStream.range(0, Math.min(4, bytes.length))
            .filter(i -> bytes[i] == 0 || bytes[i] == -1)
            .count()
        > 1) {
      throw new IllegalArgumentException(name + " is UTF-16. Save it as UTF-8.");
    }
    return parse(name, new String(bytes, StandardCharsets.UTF_8), warnings);
  }

  /**
   * Returns the variables of a text.
   *
   * @param warnings gets the lines that systemd would ignore, and those that are probably not meant
   *     as they are read
   * @throws IllegalArgumentException if a line is malformed
   */
  public static Map<String, String> parse(String name, String text, Consumer<String> warnings) {
    return new EnvironmentFile(name, text).variables(warnings);
  }

  private Map<String, String> variables(Consumer<String> warnings) {
    Map<String, String> variables = new HashMap<>();
    while (skip(SKIPPED) != null && at < text.length()) {
      int began = at;
      Matcher assignment = skip(NAME);
      if (assignment == null) {
        throw new IllegalArgumentException(
            place(began) + "This line must have the form NAME=value.");
      }
      if (assignment.group(1) != null) {
        warnings.accept(place(began) + "systemd ignores a line with export.");
      }
      String value = value();
      if (value.indexOf(0) >= 0) {
        throw new IllegalArgumentException(place(began) + "A value cannot have the character NUL.");
      }
      String variable = assignment.group(2);
      if (COMMENT.matcher(text.substring(unquoted - 1, at)).find()) {
        warnings.accept(
            place(began)
                + "The text from # on is a part of the value of "
                + variable
                + ". Give a comment its own line.");
      }
      if (MISTYPED.matcher(value).find()) {
        warnings.accept(
            place(began)
                + "The value of "
                + variable
                + " has typographic quotes, an invisible character, or bytes that are not UTF-8.");
      }
      String earlier = variables.put(variable, value);
      if (earlier != null && !earlier.equals(value)) {
        warnings.accept(place(began) + "This line replaces an earlier value of " + variable + ".");
      }
    }
    return variables;
  }

  /** Quotes count only before the first character outside of quotes. */
  private String value() {
    StringBuilder value = new StringBuilder();
    while (at < text.length() && "'\" \t".indexOf(text.charAt(at)) >= 0) {
      char first = text.charAt(at++);
      if (first == '\'' || first == '"') {
        quoted(first, value);
      }
    }
    unquoted = at;
    int length = value.length();
    while (at < text.length() && text.charAt(at) != '\n') {
      char c = text.charAt(at++);
      boolean escaped = c == '\\' && at < text.length();
      c = escaped ? text.charAt(at++) : c;
      if (c != '\n') {
        value.append(c);
        length = escaped || !Character.isWhitespace(c) ? value.length() : length;
      }
    }
    return value.substring(0, length);
  }

  private void quoted(char quote, StringBuilder value) {
    int began = at;
    while (at < text.length()) {
      char c = text.charAt(at++);
      if (c == quote) {
        return;
      }
      boolean escapes =
          c == '\\'
              && quote == '"'
              && at < text.length()
              && "\"\\`$\n".indexOf(text.charAt(at)) >= 0;
      c = escapes ? text.charAt(at++) : c;
      if (!escapes || c != '\n') {
        value.append(c);
      }
    }
    throw new IllegalArgumentException(
        place(began) + "The quote that begins in this line does not end.");
  }

  private Matcher skip(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(at, text.length());
    if (!matcher.lookingAt()) {
      return null;
    }
    at = matcher.end();
    return matcher;
  }

  private String place(int index) {
    return name + ':' + (text.substring(0, index) + '.').lines().count() + ": ";
  }

  private static byte[] bytes(Path file) {
    try (InputStream content = Files.newInputStream(file)) {
      byte[] bytes = content.readNBytes(LARGEST + 1);
      if (bytes.length > LARGEST) {
        throw new IllegalArgumentException(file + " has more than 1 MiB. Name an environment file");
      }
      return bytes;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "The user %s cannot read the file %s. Correct its path or its owner"
              .formatted(System.getProperty("user.name"), file),
          e);
    }
  }
}
