package io.restante.driver;

import java.util.regex.Pattern;
import org.mariadb.jdbc.util.ClientParser;

/** What a statement can do to an open transaction, as far as its text shows. */
enum TransactionEffect {
  /** Never ends a transaction by itself. */
  NONE,
  /** Commits only if it switches auto-commit on. */
  SET,
  /** Commits, also if the status shows an open transaction afterwards. */
  COMMIT,
  ROLLBACK,
  /** Runs other statements, which may commit, roll back, or hide an error in a handler. */
  ROUTINE,
  /** May commit, even if it fails, as DDL does. */
  OTHER;

  private static final Pattern TO_SAVEPOINT =
      Pattern.compile("(?i)\\bROLLBACK(?:\\s+WORK)?\\s+TO\\b");

  /** Returns the effect of a statement. The empty text stands for a ping. */
  static TransactionEffect of(String sql) {
    // A compound statement, or several statements with allowMultiQueries.
    if (sql.indexOf(';') >= 0 && ClientParser.parameterParts(sql, false).isMultiQuery()) {
      return ROUTINE;
    }
    return switch (SqlText.verb(sql)) {
      case "",
          "INSERT",
          "UPDATE",
          "DELETE",
          "REPLACE",
          "SELECT",
          "WITH",
          "DO",
          "SHOW",
          "SAVEPOINT",
          "RELEASE",
          "USE" ->
          NONE;
      case "SET" -> SET;
      case "COMMIT", "START", "BEGIN" -> COMMIT;
      case "ROLLBACK" -> TO_SAVEPOINT.matcher(sql).find() ? NONE : ROLLBACK;
      case "CALL", "EXECUTE" -> ROUTINE;
      default -> OTHER;
    };
  }
}
