package io.restante.access.audit;

import io.restante.identifier.UnicodeText;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Compares settings, and describes each difference as in {@code maxAttempts: 5 -> 1}. */
final class SettingsDiff {

  private static final int MAX_VALUE_LENGTH = 200;

  /** Their values are compared with messages, so they are content. */
  private static final Set<String> WITHOUT_VALUES =
      Set.of("filter.selector", "filter.keys", "filter.headers");

  private SettingsDiff() {}

  static List<String> between(String name, Object before, Object after) {
    if (Objects.equals(before, after)) {
      return List.of();
    }
    if (!(before instanceof Record) || !before.getClass().isInstance(after)) {
      return List.of(
          name
              + ": "
              + (WITHOUT_VALUES.contains(name) ? "changed" : text(before) + " -> " + text(after)));
    }
    List<String> lines = new ArrayList<>();
    for (RecordComponent part : before.getClass().getRecordComponents()) {
      try {
        lines.addAll(
            between(
                nameOf(name, part.getName()),
                part.getAccessor().invoke(before),
                part.getAccessor().invoke(after)));
      } catch (ReflectiveOperationException notPublic) {
        throw new IllegalArgumentException(before.getClass() + " must be public.", notPublic);
      }
    }
    return List.copyOf(lines);
  }

  /** Returns the name that REST has, such as {@code filter.types} or {@code retryBaseMillis}. */
  private static String nameOf(String outer, String inner) {
    return switch (outer) {
      case "" -> inner;
      case "retry" -> outer + Character.toUpperCase(inner.charAt(0)) + inner.substring(1);
      default -> outer + "." + inner;
    };
  }

  private static String text(Object value) {
    String text = Objects.toString(value, "").replaceAll("\\R|\\p{Cntrl}", " ");
    return text.isEmpty() ? "none" : UnicodeText.cut(text, MAX_VALUE_LENGTH);
  }
}
