package io.restante.server;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file with one {@code NAME=value} on each line, as systemd reads it. Nothing is expanded. */
final class EnvironmentFile {

  private static final int MOST_BYTES = 1 << 20;
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?:export\\s+)?([A-Za-z_]\\w*)\\s*=\\s*([^\\x00]*)");

  private EnvironmentFile() {}

  static Map<String, String> read(Path file) {
    Map<String, String> variables = new HashMap<>();
    List<String> lines = text(file).lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
        continue;
      }
      Matcher assignment = ASSIGNMENT.matcher(line);
      if (!assignment.matches() || !hasPairedQuotes(assignment.group(2))) {
        // The message does not quote the line, which may have a password.
        throw new IllegalArgumentException(
            "Line " + (i + 1) + " of " + file + " must be NAME=value or NAME='value'");
      }
      variables.put(assignment.group(1), unquoted(assignment.group(2)));
    }
    return variables;
  }

  private static boolean hasPairedQuotes(String value) {
    return !isQuoted(value) || (value.length() > 1 && value.endsWith(value.substring(0, 1)));
  }

  private static boolean isQuoted(String value) {
    return value.startsWith("'") || value.startsWith("\"");
  }

  private static String unquoted(String value) {
    if (!isQuoted(value)) {
      return value.replaceAll("\\\\(.)", "$1");
    }
    String inner = value.substring(1, value.length() - 1);
    return value.startsWith("'") ? inner : inner.replaceAll("\\\\([\"\\\\`$])", "$1");
  }

  private static String text(Path file) {
    try (InputStream content = Files.newInputStream(file)) {
      byte[] bytes = content.readNBytes(MOST_BYTES + 1);
      if (bytes.length > MOST_BYTES) {
        throw new IllegalArgumentException(file + " has more than 1 MiB. Name an environment file");
      }
      return new String(bytes, StandardCharsets.UTF_8).replaceFirst("^\\uFEFF", "");
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "The user %s cannot read the file %s. Correct its path or its owner"
              .formatted(System.getProperty("user.name"), file),
          e);
    }
  }
}
