package io.restante.ctl.preflight;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads variables as systemd reads an {@code EnvironmentFile}. Nothing is expanded or run. */
public final class EnvironmentFile {
  public static final int LARGEST = 1 << 20;

  private static final Pattern SKIPPED = Pattern.compile("(?:\\s++|[#;][^\n]*+)*+");
  private static final Pattern NAME = Pattern.compile("(export +)?([A-Za-z_]\\w*)[ \t]*=[ \t]*");

  private final String name;
  private final String text;
  private int at;

  private EnvironmentFile(Input file) {
    name = file.name();
    text = file.text().replace("\r\n", "\n");
  }

  public static Map<String, String> read(Input file, Findings findings) {
    return new EnvironmentFile(file).variables(findings);
  }

  private Map<String, String> variables(Findings findings) {
    Map<String, String> variables = new HashMap<>();
    while (skip(SKIPPED) != null && at < text.length()) {
      int began = at;
      Matcher assignment = skip(NAME);
      if (assignment == null) {
        throw Failure.invalid(place(began) + "This line must have the form NAME=value.");
      }
      if (assignment.group(1) != null) {
        findings.warn("environment", place(began) + "systemd ignores a line with export.");
      }
      variables.put(assignment.group(2), value());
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
    throw Failure.invalid(place(began) + "The quote that begins in this line does not end.");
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
}
