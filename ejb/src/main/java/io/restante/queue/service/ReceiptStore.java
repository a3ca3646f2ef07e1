package io.restante.queue.service;

import io.restante.database.BulkInsert;
import io.restante.database.FirstEntries;
import io.restante.database.JsonList;
import io.restante.database.TimeIndex;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.hibernate.jpa.AvailableHints;

/** Table {@code queue_receipt}, read and inserted under the lock of the counters of the queue. */
@ApplicationScoped
public class ReceiptStore {
  private static final String FIND =
      """
      SELECT r.* FROM JSON_TABLE(:keys, '$[*]' COLUMNS (
        queue_id BIGINT PATH '$[0]',
        principal_id VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]',
        request_id VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[2]')) k
        STRAIGHT_JOIN queue_receipt r FORCE INDEX (PRIMARY)
          ON r.queue_id = k.queue_id AND r.principal_id = k.principal_id
          AND r.request_id = k.request_id
      """;

  private static final BulkInsert<QueueReceipt> INSERT =
      new BulkInsert<>(
          "INSERT INTO queue_receipt (queue_id, principal_id, request_id, fingerprint, deliveries,"
              + " created_at) VALUES (?, ?, ?, ?, ?, ?)",
          QueueReceipt::bindTo);

  private static final TimeIndex BY_AGE =
      TimeIndex.of("queue_receipt", "queue_receipt_created_at", "created_at");

  @PersistenceContext private EntityManager entities;
  @Inject private FirstEntries firstEntries;

  @SuppressWarnings("unchecked")
  List<QueueReceipt> find(Collection<QueueReceipt.Key> keys) {
    return keys.isEmpty()
        ? List.of()
        : entities
            .createNativeQuery(FIND, QueueReceipt.class)
            .setFlushMode(FlushModeType.COMMIT)
            .setHint(AvailableHints.HINT_READ_ONLY, true)
            .setParameter("keys", JsonList.of(keys, QueueReceipt.Key::writeTo))
            .getResultList();
  }

  void insert(Collection<QueueReceipt> receipts) {
    INSERT.run(entities, receipts);
  }

  /** Deletes up to {@code limit} receipts that were created up to a time. Returns how many. */
  public int prune(Instant until, int limit) {
    return firstEntries.delete(BY_AGE, until, limit);
  }
}
