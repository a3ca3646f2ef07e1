package io.restante.mailbox.store;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.OwnedRows;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Table {@code mailbox_receiver}: when the receiver of each mailbox was last seen. A write locks
 * only these rows, by ascending id, and no mailbox. If a mailbox is deleted in that moment, its row
 * can stay. No later mailbox gets its id.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class ReceiverStore {
  private static final SqlStatement READ =
      new SqlStatement("SELECT seen_at FROM mailbox_receiver WHERE mailbox_id = ?");
  private static final SqlStatement READ_ALL =
      new SqlStatement(
          """
          SELECT r.mailbox_id, r.seen_at FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
          STRAIGHT_JOIN mailbox_receiver r FORCE INDEX (PRIMARY) ON r.mailbox_id = k.id
          """);
  private static final OwnedRows.Table ROWS =
      new OwnedRows.Table("mailbox_receiver", "PRIMARY", "mailbox_id");
  private static final BulkInsert<Map.Entry<Long, Instant>> SAVE =
      new BulkInsert<>(
          "INSERT INTO mailbox_receiver (mailbox_id, seen_at) VALUES (?, ?)"
              + " ON DUPLICATE KEY UPDATE seen_at = GREATEST(seen_at, VALUES(seen_at))",
          (seen, row) -> SqlStatement.bound(row, seen.getKey(), seen.getValue()));

  @PersistenceContext private EntityManager entities;
  @Inject private MailboxStore mailboxes;

  /** Returns null if no receiver was seen. */
  public Instant read(long mailboxId) {
    return READ.list(entities, ResultRow::instant, mailboxId).stream().findFirst().orElse(null);
  }

  /** Returns the times of those mailboxes whose receiver was seen. */
  public Map<Long, Instant> readAll(List<Long> mailboxIds) {
    return READ_ALL
        .list(entities, row -> Map.entry(row.number(), row.instant()), JsonList.ofIds(mailboxIds))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Stores the times of those mailboxes that still exist. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void save(Map<Long, Instant> times) {
    SAVE.run(
        entities,
        mailboxes.existing(times.keySet()).stream()
            .sorted()
            .map(id -> Map.entry(id, times.get(id)))
            .toList());
  }

  public void delete(SortedSet<Long> mailboxIds) {
    ROWS.delete(entities, mailboxIds);
  }
}
