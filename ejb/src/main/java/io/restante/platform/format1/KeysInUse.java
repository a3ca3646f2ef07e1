package io.restante.platform.format1;

import io.restante.platform.keys.KeyRing;
import java.sql.SQLException;
import java.util.List;

/**
 * The encryption keys that rows name. Format 1 has an index for them in each table, and format 2
 * has none. So the table {@code format_1_key} keeps them during the upgrade.
 */
record KeysInUse(UpgradeConnection database, UpgradeProgress progress) {
  private static final String STEP = "list keys";

  /** The keys of the tables of format 1, by the names that the tables have in format 2. */
  private static final String KEYS_BY_TABLE =
      """
      (SELECT DISTINCT 'envelope' table_name, sealing_key key_id FROM envelope
       UNION SELECT DISTINCT 'quarantined_envelope', sealing_key FROM quarantined_envelope
       UNION SELECT DISTINCT 'queue_body', sealing_key FROM queue_body
       UNION SELECT DISTINCT 'mailbox_webhook', sealing_key FROM mailbox_wake
       UNION SELECT DISTINCT 'idempotency_record', sealing_key FROM idempotency_record)
      """;

  /** As in both formats, quarantined envelopes may wait for their key. */
  void requireAllIn(KeyRing keys) throws SQLException {
    List<Long> missing =
        database
            .list(
                "SELECT DISTINCT key_id FROM %s k"
                        .formatted(progress.isDone(STEP) ? "format_1_key" : KEYS_BY_TABLE)
                    + " WHERE key_id IS NOT NULL AND table_name <> 'quarantined_envelope'",
                row -> row.getLong(1))
            .stream()
            .filter(key -> !keys.encryptionKeys().contains(key))
            .toList();
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          ("The upgrade from format 1 needs the encryption keys %s, which restante.keys.file does not"
                  + " have. Nothing was changed. Use the key file of the old nodes.")
              .formatted(missing));
    }
  }

  void list() throws SQLException {
    progress.once(
        STEP,
        () ->
            database.execute(
                "CREATE OR REPLACE TABLE format_1_key ENGINE = InnoDB"
                    + " SELECT * FROM %s k WHERE key_id IS NOT NULL".formatted(KEYS_BY_TABLE)));
  }

  /** Without these rows, format 2 would show a needed key as one that may be retired. */
  void convert() throws SQLException {
    progress.once(
        "format_1_key",
        () ->
            database.execute(
                """
                INSERT IGNORE INTO encryption_key_use (table_name, key_id, confirmed_at)
                  SELECT table_name, key_id, UTC_TIMESTAMP(3) FROM format_1_key ORDER BY 1, 2
                """));
  }
}
