package io.restante.engine.idempotency;

import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Deletes the stored answers of owners, by a scan of table {@code idempotency_record} in batches
 * (ADR 76). A batch locks only the answers that it deletes.
 */
@ApplicationScoped
public class AnswerEraser {
  private static final int MAX_READ = 2_000;

  /** The answer to a drain can have megabytes. */
  private static final int MAX_DELETED = 100;

  private static final SqlStatement SCAN =
      new SqlStatement(
          "SELECT key_hash, owners FROM idempotency_record FORCE INDEX (PRIMARY)"
              + " WHERE key_hash > ? ORDER BY key_hash LIMIT ?");

  @PersistenceContext private EntityManager entities;

  /**
   * Runs one batch in the current transaction.
   *
   * @param after the result of the previous batch, or an empty array
   * @return the position for the next batch, or nothing at the end of the table
   */
  public Optional<byte[]> eraseAfter(byte[] after, Set<AnswerOwner> owners) {
    List<ScannedAnswer> read =
        SCAN.list(
            entities,
            row -> new ScannedAnswer(row.bytes(), AnswerOwner.hasAny(row.bytes(), owners)),
            after,
            MAX_READ);
    List<byte[]> owned =
        read.stream()
            .filter(ScannedAnswer::isOwned)
            .map(ScannedAnswer::keyHash)
            .limit(MAX_DELETED)
            .toList();
    if (!owned.isEmpty()) {
      entities
          .createQuery("delete from IdempotencyRecord r where r.keyHash in :hashes")
          .setParameter("hashes", owned)
          .executeUpdate();
    }
    if (owned.size() == MAX_DELETED) {
      return Optional.of(owned.get(MAX_DELETED - 1));
    }
    return read.stream().skip(MAX_READ - 1).map(ScannedAnswer::keyHash).findFirst();
  }

  private record ScannedAnswer(byte[] keyHash, boolean isOwned) {}
}
