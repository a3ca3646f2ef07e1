package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.request.Rows;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statement of the database's general log, and its plan.
 *
 * @param text the statement with question marks for values, and with the same text for lists of any
 *     length
 * @param sql the statement as it was sent
 * @param plan how each table is read. Empty for an insert
 */
record HotStatement(String text, String sql, List<Step> plan) {

  private static final Pattern EXECUTED =
      Pattern.compile(
          "(?is)\\s(?:Bulk_execute|Execute|Query)\\t(\\(?(?:select|update|delete|insert)\\b.*?)"
              + "(?=\\n(?:\\t|\\d{6} )|\\z)");
  private static final Pattern OURS =
      Pattern.compile(
          "(?i)(?:from|update|into|join) (?:envelope|mailbox|tombstone|idempotency_record|queue|queue_counter"
              + "|queue_message|queue_body|queue_place|queue_order|queue_timer|queue_receipt"
              + "|topic|topic_counter|topic_event|topic_body|topic_group|topic_progress|topic_delivery"
              + "|topic_busy_key|topic_latest|topic_dead_letter|topic_receipt|collection|record"
              + "|schedule|schedule_content|schedule_occurrence|saga|saga_part)\\b");

  private static final Pattern VALUE =
      Pattern.compile(
          "(?s)(?:TIMESTAMP)?'[^'\\\\]*+(?:(?:\\\\.|'')[^'\\\\]*+)*+'"
              + "|(?<=[=<>(, ])-?\\d+\\b|\\bNULL\\b(?=[,)])|(?<== )NULL\\b");

  /** Must match the whole value, because the bytes of a digest may begin like a path. */
  private static final Pattern PATH_INTO_JSON = Pattern.compile("'\\$(?:\\[(?:\\*|\\d+)])*'");

  /** A row of {@code EXPLAIN}. */
  record Step(String table, String type, String key, String extra) {
    @Override
    public String toString() {
      return "| `%s` | %s | %s | %s |".formatted(table, type, key, extra);
    }
  }

  /** Returns the different statements of the log, sorted by their texts. */
  static Collection<HotStatement> explained(String log, Connection connection) throws SQLException {
    Map<String, HotStatement> found = new TreeMap<>();
    Matcher executed = EXECUTED.matcher(log);
    while (executed.find()) {
      String sql = executed.group(1).replace(" /* bulk */", "");
      String text = normalized(sql);
      if (OURS.matcher(sql).find() && !found.containsKey(text)) {
        found.put(text, new HotStatement(text, sql, plan(sql, connection)));
      }
    }
    return found.values();
  }

  /**
   * Parts of the statements by which timers read the counters of all resources of a kind, or all
   * pushes.
   */
  private static final List<String> OF_ALL =
      List.of(
          "c.first_timer <= ?",
          "NOT counted_stamp <=> stamp",
          "c.topic_id > ?",
          "first_expiry <= ?",
          "collection c WHERE c.inconsistent_since",
          "t.retain_seconds > ?",
          "t.pin_seconds > ?",
          "p.unfinished > ?",
          "p.received_at <= ?",
          " from push ");

  void requireIndexed() {
    assertThat(plan)
        .as(text)
        .filteredOn(step -> !step.extra().contains("Table function"))
        // A derived table has steps of its own in the plan.
        .filteredOn(step -> !step.table().startsWith("<derived"))
        .filteredOn(step -> OF_ALL.stream().noneMatch(text::contains))
        .noneMatch(step -> step.type().equals("ALL") || step.type().equals("index"));
  }

  /** Executes the statement. Returns how many index entries it reads. */
  long reads(Connection connection) throws SQLException {
    return Rows.entriesRead(connection, sql);
  }

  static String document(Collection<HotStatement> statements) {
    StringBuilder document = new StringBuilder();
    for (HotStatement statement : statements) {
      document.append("```sql\n").append(statement.text).append("\n```\n\n");
      if (!statement.plan.isEmpty()) {
        document.append("| table | type | key | |\n|---|---|---|---|\n");
        statement.plan.forEach(step -> document.append(step).append('\n'));
        document.append('\n');
      }
    }
    return document.toString();
  }

  private static String normalized(String sql) {
    return VALUE
        .matcher(sql)
        .replaceAll(value -> PATH_INTO_JSON.matcher(value.group()).matches() ? "$0" : "?")
        .replaceAll("(\\(\\?(?:,\\?)*\\))(?:,\\s*\\1)+", "$1,…")
        .replaceAll("(?<= in \\(\\?)(?:,\\?)+(?=\\))", ",…")
        .replaceAll("\\s+", " ")
        .replaceAll("(\\(SELECT [^()]*\\(PRIMARY\\)[^()]*\\))(?: UNION ALL \\1)+", "$1 UNION ALL …")
        .strip();
  }

  private static List<Step> plan(String sql, Connection connection) throws SQLException {
    List<Step> steps = new ArrayList<>();
    if (sql.regionMatches(true, 0, "insert", 0, 6)) {
      return steps;
    }
    String readable = sql.replaceAll("(?s)(?<=key_hash in \\().*(?=\\))", "REPEAT('a',32)");
    if (readable.stripTrailing().endsWith("= ?")) {
      // The log lacks the values of an update in bulk.
      readable = readable.replace('?', '1');
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("EXPLAIN " + readable)) {
      while (row.next()) {
        steps.add(
            new Step(
                String.valueOf(row.getString("table")),
                String.valueOf(row.getString("type")),
                String.valueOf(row.getString("key")),
                String.valueOf(row.getString("Extra"))));
      }
    }
    return steps;
  }
}
