package io.restante.engine.encryption;

import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/** Reads the keys of encrypted rows, in the order of the primary key. */
@ApplicationScoped
class EncryptedRows {
  private static final String PAGE =
      "SELECT %1$s, %2$s, encryption_key FROM %3$s FORCE INDEX (PRIMARY)"
          + " WHERE %1$s > ? OR (%1$s = ? AND %2$s > ?) ORDER BY %1$s, %2$s LIMIT ?";

  private static final String LOCK =
      "SELECT 1 FROM %3$s FORCE INDEX (PRIMARY)"
          + " WHERE %1$s = ? AND %2$s = ? AND encryption_key = ? FOR UPDATE SKIP LOCKED";

  @PersistenceContext private EntityManager entities;

  /**
   * A row.
   *
   * @param encryptionKey null if the row is not encrypted
   */
  record EncryptedRow(RowKey key, Long encryptionKey) {}

  /** Returns the next rows, without locking them. */
  List<EncryptedRow> page(EncryptedTable table, RowKey after, int limit) {
    return sql(PAGE, table)
        .list(
            entities,
            row -> new EncryptedRow(new RowKey(row.number(), row.text()), row.numberOrNull()),
            after.id(),
            after.id(),
            after.key(),
            limit);
  }

  /** Locks a row. Returns false if another transaction has locked, changed or deleted it. */
  boolean lock(EncryptedTable table, EncryptedRow row) {
    return !sql(LOCK, table)
        .list(entities, found -> true, row.key().id(), row.key().key(), row.encryptionKey())
        .isEmpty();
  }

  private static SqlStatement sql(String text, EncryptedTable table) {
    List<String> columns = table.primaryKey();
    return new SqlStatement(
        text.formatted(columns.get(0), columns.get(columns.size() - 1), table.name()));
  }
}
