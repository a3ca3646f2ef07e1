package io.restante.client.outbox;

import io.restante.client.database.Database;
import java.util.List;

/**
 * The table {@code restante_application}, which keeps other applications out of an outbox. One
 * process sends all rows with its own token, so the server would reject those of another principal,
 * or store them under the wrong sender.
 *
 * <p>The name identifies an application, because its token may change, and the start asks no
 * server. Applications with the same token are the same principal, so they may share the tables.
 */
record ApplicationTable(Database database) {
  static final int LONGEST_NAME = 300;

  /**
   * Records the start of an application. Locks the row of {@code restante_sender}, so that starts
   * take turns, and then the application's own row. A crash leaves the table unchanged.
   *
   * @param tokenHash null if the application has no token now
   * @throws IllegalStateException if an application with another name has another token
   */
  void register(String name, String tokenHash) {
    database.transaction(
        sql -> {
          sql.update("UPDATE restante_sender SET fence = fence WHERE id = 1");
          List<String> strangers =
              sql.list(
                  """
                  SELECT name FROM restante_application
                  WHERE name <> ? AND (token_hash IS NULL OR token_hash <> ?) ORDER BY name""",
                  row -> row.getString(1),
                  name,
                  tokenHash == null ? "" : tokenHash);
          if (!strangers.isEmpty()) {
            throw shared(name, strangers.get(0));
          }
          sql.update("DELETE FROM restante_application WHERE name = ?", name);
          return sql.update(
              "INSERT INTO restante_application (name, token_hash) VALUES (?, ?)", name, tokenHash);
        });
  }

  private static IllegalStateException shared(String name, String other) {
    return new IllegalStateException(
        ("The application \"%s\" cannot use the outbox tables of \"%s\", which has another token."
                + " Each would send the items of the other. Give each application its own database"
                + " or schema. If both are one principal, or one was renamed, give their outboxes"
                + " the same application name (in Spring, restante.outbox.application), and run"
                + " once: DELETE FROM restante_application")
            .formatted(name, other));
  }
}
