package io.restante.ctl.yaml;

import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes plain values in block style. The same values always give the same lines. */
public final class YamlWriter {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z/]([\\w./:@+~*-]*[\\w*])?");

  /** Tools that read YAML 1.1 would not take these words as text. */
  private static final Pattern RESERVED = Pattern.compile("(?i)y|n|yes|no|on|off|true|false|null");

  private YamlWriter() {}

  public static List<String> lines(Map<?, ?> document) {
    List<String> lines = new ArrayList<>();
    write(document, "", lines);
    return lines;
  }

  /** Returns a value in one line. */
  public static String inline(Object value) {
    if (value instanceof Map<?, ?> entries) {
      return entries.entrySet().stream()
          .map(entry -> inline(entry.getKey()) + ": " + inline(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (value instanceof List<?> items) {
      return items.stream().map(YamlWriter::inline).collect(Collectors.joining(", ", "[", "]"));
    }
    boolean plain =
        value instanceof String text
            && PLAIN.matcher(text).matches()
            && !RESERVED.matcher(text).matches();
    return plain ? value.toString() : Texts.visible(Json.write(value));
  }

  private static void write(Map<?, ?> entries, String indent, List<String> lines) {
    entries.forEach(
        (name, value) -> {
          String key = indent + inline(name) + ':';
          if (value instanceof Map<?, ?> inner && !inner.isEmpty()) {
            lines.add(key);
            write(inner, indent + "  ", lines);
          } else if (value instanceof List<?> items && !items.isEmpty()) {
            lines.add(key);
            items.forEach(item -> lines.add(indent + "  - " + inline(item)));
          } else {
            lines.add(key + ' ' + inline(value));
          }
        });
  }
}
