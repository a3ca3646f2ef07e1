package io.restante.platform.format1;

import java.sql.SQLException;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;

/**
 * Alters, creates and drops tables to upgrade a database from the old storage format 1 to format 2
 * (Flyway version 15). Each statement commits by itself, and is safe to repeat.
 */
record SchemaConverter(UpgradeConnection database, UpgradeProgress progress) {
  private static final String NEW_HISTORY = "format_1_new_history";

  /**
   * The first statement makes all writes of mailboxes fail on an old node that still runs. So no
   * digest of format 1 can be stored after the conversion.
   */
  private static final List<String> CHANGES =
      List.of(
          """
          ALTER TABLE mailbox RENAME COLUMN IF EXISTS sealed TO encrypted,
            RENAME COLUMN IF EXISTS wake_callback TO webhook,
            RENAME COLUMN IF EXISTS drifted_at TO inconsistent_since,
            DROP KEY IF EXISTS mailbox_drifted_at,
            ADD COLUMN IF NOT EXISTS first_sequence BIGINT NOT NULL DEFAULT 1
          """,
          """
          ALTER TABLE mailbox ADD KEY IF NOT EXISTS mailbox_inconsistent_since (inconsistent_since),
            DROP CONSTRAINT mailbox_counters,
            ADD CONSTRAINT mailbox_counters CHECK (
              pending_count >= 0 AND pending_bytes >= 0 AND next_sequence >= 1 AND first_sequence >= 1)
          """,
          renameKeyColumn("envelope"),
          renameKeyColumn("quarantined_envelope"),
          renameKeyColumn("queue_body"),
          renameKeyColumn("idempotency_record") + ", RENAME COLUMN IF EXISTS sealed TO encrypted",
          """
          ALTER TABLE outbox ADD COLUMN IF NOT EXISTS due_at DATETIME(3)
            AS (IF(finished_at IS NULL, available_at, NULL)) STORED
          """,
          "ALTER TABLE outbox DROP KEY outbox_due, ADD KEY outbox_due (event_type, due_at, state)",
          // The new table has a foreign key of this name, and such names are unique in a database.
          "ALTER TABLE queue_counter DROP FOREIGN KEY IF EXISTS queue_counter_queue",
          "CREATE TABLE IF NOT EXISTS " + NEW_HISTORY + " LIKE flyway_schema_history",
          """
          CREATE TABLE IF NOT EXISTS format_1_lease (queue_id BIGINT, sequence BIGINT,
            lease_version BIGINT NOT NULL, fence BIGINT NOT NULL, PRIMARY KEY (queue_id, sequence))
            ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
          """,
          """
          RENAME TABLE IF EXISTS queue_message TO format_1_message,
            queue_counter TO format_1_counter, mailbox_wake TO format_1_wake
          """);

  private static String renameKeyColumn(String table) {
    return ("ALTER TABLE %1$s DROP KEY IF EXISTS %1$s_sealing_key,"
            + " RENAME COLUMN IF EXISTS sealing_key TO encryption_key")
        .formatted(table);
  }

  /** Changes the tables that stay, and moves the others aside. */
  void alter() throws SQLException {
    for (int i = 0; i < CHANGES.size(); i++) {
      String sql = CHANGES.get(i);
      progress.once("alter " + i, () -> database.execute(sql));
    }
  }

  /** Runs the migrations of format 2 with a history of their own. They skip existing tables. */
  void create(Configuration migrations) throws SQLException {
    progress.once(
        "create",
        () -> {
          if (database.exists("SELECT 1 FROM " + NEW_HISTORY + " WHERE NOT success")) {
            database.execute("DELETE FROM " + NEW_HISTORY + " WHERE NOT success");
          }
          Flyway.configure(SchemaConverter.class.getClassLoader())
              .configuration(migrations)
              .table(NEW_HISTORY)
              .target("15")
              .load()
              .migrate();
        });
  }

  /** Makes the database one of format 2, in one atomic statement. */
  void switchHistories() throws SQLException {
    database.execute(
        "RENAME TABLE flyway_schema_history TO format_1_history, %s TO flyway_schema_history"
            .formatted(NEW_HISTORY));
  }

  /** Drops the progress last, so that the next start completes an interrupted statement. */
  void dropOld() throws SQLException {
    database.execute(
        "DROP TABLE IF EXISTS format_1_message, format_1_counter, format_1_wake, format_1_key,"
            + " format_1_history, format_1_progress");
  }
}
