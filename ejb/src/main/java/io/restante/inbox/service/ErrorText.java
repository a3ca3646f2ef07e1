package io.restante.inbox.service;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The text of a failure in the inbox: the class names of the exception and its causes, followed by
 * their messages. If the text is too long, it is cut and ends with {@code [cut]}.
 */
final class ErrorText {
  static final int MAX_BYTES = 2_048;
  static final String TRUNCATION_MARKER = " [cut]";

  private ErrorText() {}

  /** Returns the text. A message that a wrapper repeats appears once. */
  static String of(Throwable failure) {
    Set<Throwable> causes = Collections.newSetFromMap(new IdentityHashMap<>());
    List<String> classes = new ArrayList<>();
    Set<String> messages = new LinkedHashSet<>();
    for (Throwable cause = failure; cause != null && causes.add(cause); cause = cause.getCause()) {
      classes.add(cause.getClass().getName());
      if (cause.getMessage() != null) {
        messages.add(cause.getMessage());
      }
    }
    return cut(
        String.join(" caused by ", classes)
            + (messages.isEmpty() ? "" : ": " + String.join("; ", messages)));
  }

  /** Returns the part of a text before the messages, which can quote a payload. */
  static String classesOf(String text) {
    int messages = text.indexOf(": ");
    return messages < 0 ? text : text.substring(0, messages);
  }

  /** Cuts a text between characters, because the database refuses half a character. */
  private static String cut(String text) {
    String wellFormed = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    if (bytes(wellFormed) <= MAX_BYTES) {
      return wellFormed;
    }
    int end = 0;
    int used = TRUNCATION_MARKER.length();
    while (end < wellFormed.length()) {
      int next = wellFormed.offsetByCodePoints(end, 1);
      used += bytes(wellFormed.substring(end, next));
      if (used > MAX_BYTES) {
        break;
      }
      end = next;
    }
    return wellFormed.substring(0, end) + TRUNCATION_MARKER;
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
