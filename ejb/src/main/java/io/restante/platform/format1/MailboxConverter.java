package io.restante.platform.format1;

import io.restante.platform.keys.KeyRing;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** Converts envelopes, tombstones and webhooks to format 2. Encrypted bodies stay as they are. */
record MailboxConverter(UpgradeConnection database, BatchConverter batches, KeyRing keys) {

  void convert() throws SQLException {
    convertDigests("envelope", List.of("mailbox_id", "sequence"));
    convertDigests("quarantined_envelope", List.of("mailbox_id", "sequence"));
    convertDigests("tombstone", List.of("mailbox_id", "sender", "message_id"));
    batches.convert("format_1_wake", List.of("mailbox_id"), this::convertWebhooks);
  }

  /** The keyed digest takes the stored SHA-256 as its input, so no body is read. */
  private void convertDigests(String table, List<String> key) throws SQLException {
    String select = "SELECT mailbox_id, sender, message_id, digest FROM " + table + " t WHERE %s";
    String update =
        "UPDATE "
            + table
            + " SET digest = ? WHERE mailbox_id = ? AND sender = ? AND message_id = ?";
    UpgradeConnection.Reader<Object[]> converted =
        row -> {
          long mailbox = row.getLong(1);
          String sender = row.getString(2);
          String messageId = row.getString(3);
          String scope = "envelope " + mailbox + ' ' + sender + ' ' + messageId + ' ';
          byte[] digest = keys.digest(scope, row.getBytes(4)).toBytes();
          return new Object[] {digest, mailbox, sender, messageId};
        };
    batches.convert(
        table,
        key,
        rows ->
            database.executeEach(
                update, database.list(rows.in(select), converted, rows.parameters())));
  }

  /** Encrypts each target for its new purpose. A damaged target is copied, and stays damaged. */
  private void convertWebhooks(BatchConverter.Range rows) throws SQLException {
    database.execute(
        rows.in("INSERT INTO mailbox_webhook SELECT * FROM format_1_wake t WHERE %s"),
        rows.parameters());
    List<Object[]> targets =
        database.list(
            rows.in("SELECT mailbox_id, callback, sealing_key FROM format_1_wake t WHERE %s"),
            row -> {
              long mailbox = row.getLong(1);
              return keys.decrypt(row.getBytes(2), row.getLong(3), "wake " + mailbox)
                  .map(clear -> keys.encrypt(clear, "webhook " + mailbox))
                  .map(target -> new Object[] {target, keys.primaryEncryptionKey(), mailbox})
                  .orElse(null);
            },
            rows.parameters());
    database.executeEach(
        "UPDATE mailbox_webhook SET target = ?, encryption_key = ? WHERE mailbox_id = ?",
        targets.stream().filter(Objects::nonNull).toList());
    // The next start may have another primary key, and would not confirm this one.
    database.execute(
        """
        INSERT IGNORE INTO encryption_key_use (table_name, key_id, confirmed_at)
          VALUES ('mailbox_webhook', ?, UTC_TIMESTAMP(3))
        """,
        keys.primaryEncryptionKey());
  }
}
