package io.restante.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The output of a WildFly that starts. */
record StartLog(Path file) {
  private static final Pattern IN_USE =
      Pattern.compile(
          "(?:Address already in use\\W+|WFLYSRV0083.*?)[\\w.\\[\\]:]*/[\\w.\\[\\]:]+:(\\d+)");

  /** Returns a number that rises with each step. Warnings are no steps, because they repeat. */
  long steps() {
    return text().lines().filter(line -> line.contains(" INFO ")).count();
  }

  /** Returns the port that WildFly could not open. */
  Optional<String> portInUse() {
    return IN_USE.matcher(text()).results().map(found -> found.group(1)).findFirst();
  }

  private String text() {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException notWrittenYet) {
      return "";
    }
  }
}
