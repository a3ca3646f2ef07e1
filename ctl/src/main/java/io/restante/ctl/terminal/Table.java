package io.restante.ctl.terminal;

import io.restante.client.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Shows JSON objects in aligned columns. */
public final class Table {
  private static final String GAP = "  ";

  private Table() {}

  /**
   * Returns the heading and a line for each object.
   *
   * @param columns separated by spaces, each as {@code HEADING=field.inner}, or only as a field
   */
  public static List<String> of(String columns, List<JsonObject> objects) {
    List<String> all = List.of(columns.split(" ", -1));
    List<List<String>> rows = new ArrayList<>();
    rows.add(all.stream().map(c -> c.replaceFirst("=.*", "").toUpperCase(Locale.ROOT)).toList());
    List<String> fields = all.stream().map(c -> c.substring(c.indexOf('=') + 1)).toList();
    objects.forEach(object -> rows.add(fields.stream().map(f -> cell(object, f)).toList()));
    return aligned(rows);
  }

  /** Returns a line for each field of one object. */
  public static List<String> of(JsonObject object) {
    return aligned(object.names().stream().map(n -> List.of(n, text(object, n))).toList());
  }

  private static String cell(JsonObject object, String path) {
    int dot = path.indexOf('.');
    if (dot < 0) {
      return text(object, path);
    }
    JsonObject inner = object.object(path.substring(0, dot));
    return inner == null ? "-" : cell(inner, path.substring(dot + 1));
  }

  private static String text(JsonObject object, String field) {
    if (!object.has(field)) {
      return "-";
    }
    String json = object.json(field);
    return Texts.visible(json.startsWith("\"") ? object.text(field) : json);
  }

  private static List<String> aligned(List<List<String>> rows) {
    Map<Integer, Integer> widths = new HashMap<>();
    for (List<String> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        widths.merge(i, width(row.get(i)), Math::max);
      }
    }
    return rows.stream().map(row -> line(row, widths)).toList();
  }

  private static String line(List<String> row, Map<Integer, Integer> widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < row.size() - 1; i++) {
      line.append(row.get(i)).append(" ".repeat(widths.get(i) - width(row.get(i)))).append(GAP);
    }
    return line.append(row.get(row.size() - 1)).toString();
  }

  private static int width(String text) {
    return text.codePoints().map(Table::columnsOf).sum();
  }

  /** Accents take no column of a terminal. East Asian letters and emoji take two. */
  private static int columnsOf(int c) {
    int type = Character.getType(c);
    if (type == Character.NON_SPACING_MARK || type == Character.FORMAT) {
      return 0;
    }
    boolean wide =
        (c >= 0x2E80 && c <= 0xD7A3)
            || (c >= 0xFF01 && c <= 0xFF60)
            || (c >= 0x1F300 && c <= 0x3FFFF);
    return wide ? 2 : 1;
  }
}
