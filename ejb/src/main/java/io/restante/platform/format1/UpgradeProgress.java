package io.restante.platform.format1;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores checkpoints, so that the upgrade continues after a crash. Table {@code format_1_progress}
 * has the completed steps, and the last row of each step that runs in batches. Only the node with
 * the migration lock uses it.
 */
record UpgradeProgress(UpgradeConnection database) {
  static final String TABLE = "format_1_progress";

  /** The most columns of a primary key. */
  private static final int MAX_KEY_COLUMNS = 3;

  void create() throws SQLException {
    if (!database.hasTable(TABLE)) {
      database.execute(
          """
          CREATE TABLE format_1_progress (step VARCHAR(64) PRIMARY KEY, done BOOLEAN NOT NULL,
            key_1 VARBINARY(128), key_2 VARBINARY(128), key_3 VARBINARY(128)) ENGINE = InnoDB
          """);
    }
  }

  boolean isDone(String step) throws SQLException {
    return database.hasTable(TABLE)
        && database.exists("SELECT 1 FROM format_1_progress WHERE step = ? AND done", step);
  }

  void done(String step) throws SQLException {
    database.execute("REPLACE INTO format_1_progress (step, done) VALUES (?, TRUE)", step);
  }

  /** Runs a step unless it is done. A crash repeats it, so it must be safe to repeat. */
  void once(String step, UpgradeConnection.Work work) throws SQLException {
    if (!isDone(step)) {
      work.run();
      done(step);
    }
  }

  /** Returns the primary key of the last converted row. It is empty before the first batch. */
  List<byte[]> position(String step, int columns) throws SQLException {
    return BatchConverter.key(
        database,
        "SELECT key_1, key_2, key_3 FROM format_1_progress WHERE step = ?",
        columns,
        step);
  }

  void moveTo(String step, List<byte[]> key) throws SQLException {
    List<Object> values = new ArrayList<>(List.of(step));
    for (int i = 0; i < MAX_KEY_COLUMNS; i++) {
      values.add(i < key.size() ? key.get(i) : null);
    }
    database.execute("REPLACE INTO format_1_progress VALUES (?, FALSE, ?, ?, ?)", values.toArray());
  }
}
