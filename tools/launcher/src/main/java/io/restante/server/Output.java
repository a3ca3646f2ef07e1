package io.restante.server;

import java.time.Instant;
import java.util.Objects;

/** The lines of the launcher itself, as text or in the form of WildFly's JSON log. */
final class Output {
  private static volatile boolean json;

  private Output() {}

  static void useJson() {
    json = true;
  }

  static void say(String what) {
    System.out.println(json ? record("INFO", what) : "[restante] " + what);
  }

  static void error(String what) {
    System.err.println(json ? record("ERROR", what) : "restante: " + what);
  }

  /** Returns the message of an exception, or the name of its class if it has none. */
  static String reason(Throwable cause) {
    return Objects.requireNonNullElseGet(cause.getMessage(), cause::toString);
  }

  static String record(String level, String message) {
    return "{\"timestamp\":\"%s\",\"loggerName\":\"io.restante.server\",\"level\":\"%s\",\"message\":%s}"
        .formatted(Instant.now(), level, quoted(message));
  }

  /** Returns a JSON string. */
  static String quoted(String text) {
    StringBuilder string = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        string.append('\\');
      }
      string.append(c < ' ' ? "\\u%04x".formatted((int) c) : c);
    }
    return string.append('"').toString();
  }
}
