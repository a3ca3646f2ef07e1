package io.restante.db;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The statements of a migration with which a node of the previous release keeps working. */
final class AddingStatements {
  private static final Pattern CREATE =
      Pattern.compile("(CREATE (TABLE|SEQUENCE) IF NOT EXISTS|INSERT IGNORE INTO) .*");
  private static final Pattern ALTER = Pattern.compile("ALTER TABLE \\w+ (.*)");
  private static final Pattern INDEX = Pattern.compile("ADD (KEY|INDEX) IF NOT EXISTS .*");

  /** An old node inserts rows without the column, so it has a default or is nullable. */
  private static final Pattern COLUMN =
      Pattern.compile(
          "ADD COLUMN IF NOT EXISTS (?!.*\\b(UNIQUE|PRIMARY|REFERENCES|CHECK)\\b)(.* DEFAULT .*|(?!.* NOT NULL).*)");

  /** A migration may widen a CHECK constraint. The fixtures show that old rows still pass. */
  static final Pattern WIDENED =
      Pattern.compile("DROP CONSTRAINT IF EXISTS (\\w+), ADD CONSTRAINT \\1 CHECK ");

  /** An old node deletes a row without knowing the new rows that refer to it. */
  private static final Pattern BLOCKING_REFERENCE =
      Pattern.compile("REFERENCES (\\w+) \\([^)]*\\)(?! ON DELETE CASCADE)");

  /** This CHECK is dropped, because a wider one would copy a table with a million rows. */
  private static final String DROPPED_CHECK = "DROP CONSTRAINT IF EXISTS MAILBOX_ACKNOWLEDGEMENTS";

  private AddingStatements() {}

  /** Returns the statements that may break an old node. */
  static List<String> others(String migration) {
    String sql = migration.replaceAll("--.*", "").replaceAll("\\s+", " ").toUpperCase(Locale.ROOT);
    return Stream.of(sql.split(";", -1))
        .map(String::strip)
        .filter(statement -> !statement.isEmpty() && !adds(statement, sql))
        .toList();
  }

  private static boolean adds(String statement, String migration) {
    Matcher alter = ALTER.matcher(statement);
    if (alter.matches()) {
      String changes = withoutParentheses(alter.group(1));
      return WIDENED.matcher(changes).matches()
          || changes.equals(DROPPED_CHECK)
          || Stream.of(changes.split(" ?, ?", -1))
              .allMatch(
                  change -> INDEX.matcher(change).matches() || COLUMN.matcher(change).matches());
    }
    return CREATE.matcher(statement).matches()
        && BLOCKING_REFERENCE
            .matcher(statement)
            .results()
            .allMatch(
                table -> migration.contains("CREATE TABLE IF NOT EXISTS " + table.group(1) + " "));
  }

  private static String withoutParentheses(String text) {
    String shorter = text.replaceAll("\\([^()]*\\)", "");
    return shorter.equals(text) ? text : withoutParentheses(shorter);
  }
}
