package io.restante.test.contract;

import io.restante.test.request.Rows;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows of a resource, in every table that refers to the table of its kind.
 *
 * @param table the table of all resources of the kind: {@code mailbox} or {@code queue}
 * @param column the column by which other tables refer to it: {@code mailbox_id}
 */
public record ResourceRows(String table, String column, long key) {
  private static final String COLUMNS =
      """
      SELECT CONCAT('t.', column_name) FROM information_schema.columns
      WHERE table_schema = DATABASE() AND table_name = ?
        AND column_name NOT IN ('ready_messages', 'scheduled_messages', 'counted_stamp')
      ORDER BY ordinal_position
      """;

  public static ResourceRows of(String kind, String domain, String name) {
    String key = "SELECT r.id FROM %s r JOIN domain d ON d.id = r.domain_id";
    return new ResourceRows(
        kind,
        kind + "_id",
        Rows.count(key.formatted(kind) + " WHERE d.name = ? AND r.name = ?", domain, name));
  }

  /**
   * Returns each row as a text that begins with the name of its table. Leaves out the time of the
   * receiver and the counted backlog of a queue, which timers store.
   */
  public List<String> all() {
    List<String> all = new ArrayList<>(of(table, "id"));
    String tables =
        "SELECT table_name FROM information_schema.columns WHERE table_schema = DATABASE()"
            + " AND table_name <> 'mailbox_receiver' AND column_name = ? ORDER BY table_name";
    Rows.texts(tables, column).forEach(other -> all.addAll(of(other, column)));
    return all;
  }

  /** Executes an update with %d for the key of the resource. Fails if it changes nothing. */
  public void change(String sql) {
    Rows.change(sql.formatted(key));
  }

  private List<String> of(String from, String by) {
    String columns = String.join(", ", Rows.texts(COLUMNS, from));
    return Rows.texts(
            "SELECT '%1$s', %3$s FROM %1$s t WHERE %2$s = ?".formatted(from, by, columns), key)
        .stream()
        .sorted()
        .toList();
  }
}
