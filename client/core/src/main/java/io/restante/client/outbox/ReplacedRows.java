package io.restante.client.outbox;

import io.restante.client.database.Database;
import io.restante.client.database.Sql;
import io.restante.client.json.JsonObject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Marks the rejected rows that a later item with their replace key is about to pass. A retry of
 * such a row would replace the later item, so {@link OutboxTable#retry} refuses it.
 *
 * <p>The mark is committed before the later item is sent, because a crash can hide that the server
 * has stored it. Reads lock nothing, and each write locks one row by its id.
 */
record ReplacedRows(Database database) {
  /** The code of a marked row. */
  static final String CODE = "REPLACED";

  private static final String FIELD = "replaceKey";

  /**
   * Marks the rows that a batch passes. Returns false if the batch must be read again, because one
   * of these rows has become pending, and must be sent first.
   */
  boolean markBefore(Target target, List<PendingRows.Row> batch, List<JsonObject> items) {
    Map<String, Long> lastIdOfKey = new HashMap<>();
    for (int i = 0; i < batch.size(); i++) {
      String key = items.get(i).text(FIELD);
      if (key != null) {
        lastIdOfKey.put(key, batch.get(i).id());
      }
    }
    if (lastIdOfKey.isEmpty()) {
      return true;
    }
    Set<Long> ofBatch = batch.stream().map(PendingRows.Row::id).collect(Collectors.toSet());
    return database.autoCommit(
        sql -> {
          for (long id : candidates(sql, target, lastIdOfKey)) {
            if (!ofBatch.contains(id) && isPassed(sql, id, lastIdOfKey) && !mark(sql, id)) {
              return false;
            }
          }
          return true;
        });
  }

  /** One statement reads both states, so it also finds a row that is being retried. */
  private static List<Long> candidates(Sql sql, Target target, Map<String, Long> lastIdOfKey)
      throws SQLException {
    String query =
        """
        SELECT id FROM restante_outbox
        WHERE state IN ('PENDING', 'REJECTED') AND target = ? AND id < ?
          AND (code IS NULL OR code <> ?) AND (%s)"""
            .formatted(String.join(" OR ", Collections.nCopies(lastIdOfKey.size(), "item LIKE ?")));
    List<Object> values =
        new ArrayList<>(List.of(target.name(), Collections.max(lastIdOfKey.values()), CODE));
    lastIdOfKey.keySet().forEach(key -> values.add(patternOf(key)));
    return sql.list(query, row -> row.getLong(1), values.toArray());
  }

  /** The databases escape differently, so each special character matches any one. */
  private static String patternOf(String key) {
    String member = JsonObject.of(FIELD, key).toString();
    return "%" + member.substring(1, member.length() - 1).replaceAll("[%\\\\]", "_") + "%";
  }

  /** The pattern also matches similar keys, and payloads. */
  private static boolean isPassed(Sql sql, long id, Map<String, Long> lastIdOfKey)
      throws SQLException {
    return sql
        .list("SELECT item FROM restante_outbox WHERE id = ?", row -> row.getString(1), id)
        .stream()
        .map(item -> JsonObject.parse(item).text(FIELD))
        .anyMatch(key -> id < lastIdOfKey.getOrDefault(key, 0L));
  }

  private static boolean mark(Sql sql, long id) throws SQLException {
    String mark = "UPDATE restante_outbox SET code = ? WHERE id = ? AND state = 'REJECTED'";
    return sql.update(mark, CODE, id) == 1;
  }
}
