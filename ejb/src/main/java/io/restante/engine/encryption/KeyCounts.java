package io.restante.engine.encryption;

import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/**
 * Counts the rows of each encryption key, for the deprecated route {@code /admin/sealing}. It scans
 * whole tables without a lock, because their keys have no index.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class KeyCounts {
  /** The key of rows that are not encrypted. No key has this id. */
  public static final long NO_KEY = 0;

  private static final List<String> TABLES =
      List.of(
          "envelope",
          "quarantined_envelope",
          KeyUseStore.IDEMPOTENCY_TABLE,
          "mailbox_webhook",
          "queue_body");

  private static final String COUNT =
      "SET STATEMENT max_statement_time = 60 FOR"
          + " SELECT COALESCE(encryption_key, 0), COUNT(*) FROM %s GROUP BY encryption_key";

  @PersistenceContext private EntityManager entities;

  /** The number of rows that a key has in a table. */
  public record Count(String table, long key, long rows) {}

  /** Counts the tables that format 1 had. The caller must check that this is allowed. */
  public List<Count> count() {
    return TABLES.stream().flatMap(table -> count(table).stream()).toList();
  }

  private List<Count> count(String table) {
    return new SqlStatement(COUNT.formatted(table))
        .list(entities, row -> new Count(table, row.number(), row.number()));
  }
}
