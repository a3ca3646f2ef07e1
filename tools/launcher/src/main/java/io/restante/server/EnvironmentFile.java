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

  private final String name;
  private final String text;
  private int at;

  private EnvironmentFile(String name, String text) {
    this.name = name;
    this.text = text.replaceFirst("^\\uFEFF", "").replace("\r\n", "\n");
  }

  static Map<String, String> read(Path file) {
    return parse(file.toString(), text(file), warning -> {});
  }

  /**
   * Returns the variables of a text.
   *
   * @param warnings gets the lines that systemd would ignore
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
      variables.put(assignment.group(2), value);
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

  private static String text(Path file) {
    try (InputStream content = Files.newInputStream(file)) {
      byte[] bytes = content.readNBytes(LARGEST + 1);
      if (bytes.length > LARGEST) {
        throw new IllegalArgumentException(file + " has more than 1 MiB. Name an environment file");
      }
      return new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "The user %s cannot read the file %s. Correct its path or its owner"
              .formatted(System.getProperty("user.name"), file),
          e);
    }
  }
}
