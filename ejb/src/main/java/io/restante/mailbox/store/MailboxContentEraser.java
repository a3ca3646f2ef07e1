package io.restante.mailbox.store;

import io.restante.mailbox.EnvelopeKind;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.OwnedRows;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Empties a locked mailbox in batches. It reads no body, and writes no tombstone and no
 * acknowledgement. Consistent counters stay consistent, and inconsistent ones do not stop it. So it
 * subtracts with a floor of zero, where a command would demand a recovery.
 */
@ApplicationScoped
public class MailboxContentEraser {
  private static final String FIRST =
      "SELECT "
          + StoredEnvelope.WITHOUT_BODY
          + " FROM %s e FORCE INDEX (PRIMARY) WHERE e.mailbox_id = ? ORDER BY e.sequence LIMIT ?";

  private static final SqlStatement SUBTRACT =
      SqlStatement.numbered(
          """
          UPDATE mailbox SET pending_bytes = IF(pending_count > ?1, GREATEST(pending_bytes - ?2, 0), 0),
            pending_count = GREATEST(pending_count - ?1, 0) WHERE id = ?3
          """);
  private static final SqlStatement DELETE_QUARANTINED =
      new SqlStatement("DELETE FROM quarantined_envelope WHERE mailbox_id = ? AND sequence <= ?");
  private static final SqlStatement SUBTRACT_QUARANTINED =
      new SqlStatement(
          "UPDATE mailbox SET quarantined_count = quarantined_count - LEAST(quarantined_count, ?)"
              + " WHERE id = ?");
  private static final SqlStatement DELETE_REPLACE_KEYS =
      new SqlStatement("DELETE FROM envelope_replaceable WHERE mailbox_id = ? LIMIT ?");

  private static final SqlStatement DELETE_TOMBSTONES =
      new SqlStatement("DELETE FROM tombstone WHERE mailbox_id = ? LIMIT ?");

  @PersistenceContext private EntityManager entities;
  @Inject private EnvelopeStore envelopes;
  @Inject private SenderStore senders;

  /**
   * Returns true for each mailbox that this transaction can delete with its content, and false for
   * a large one. Deletes a batch of a large mailbox that is alone. Mailboxes for which the
   * transaction has no room are absent.
   */
  public Map<Long, Boolean> prepareDeletion(SortedSet<Long> locked) {
    return switch (locked.size()) {
      case 0 -> Map.of();
      case 1 -> Map.of(locked.first(), !eraseFullBatch(locked.first()));
      default -> MailboxStore.CONTENT.choose(entities, locked);
    };
  }

  /**
   * Deletes one full batch of envelopes, of their keys, or of tombstones.
   *
   * @return false if no table has a full batch. Then one transaction can delete the mailbox
   */
  private boolean eraseFullBatch(long mailboxId) {
    return erasePending(mailboxId)
        || eraseQuarantined(mailboxId)
        || deletesFullBatch(DELETE_REPLACE_KEYS, mailboxId)
        || deletesFullBatch(DELETE_TOMBSTONES, mailboxId);
  }

  private boolean deletesFullBatch(SqlStatement delete, long mailboxId) {
    return delete.execute(entities, mailboxId, BoundedSweep.BATCH_SIZE) == BoundedSweep.BATCH_SIZE;
  }

  private boolean erasePending(long mailboxId) {
    List<EnvelopeHead> batch = fullBatch(EnvelopeTable.PENDING, mailboxId);
    if (batch.isEmpty()) {
      return false;
    }
    envelopes.delete(batch);
    SUBTRACT.execute(
        entities, batch.size(), batch.stream().mapToLong(EnvelopeHead::bodyBytes).sum(), mailboxId);
    subtractFromShares(batch);
    return true;
  }

  private void subtractFromShares(List<EnvelopeHead> batch) {
    Map<SenderStore.SenderKey, MailboxSpace> changes = shareChanges(batch);
    Map<SenderStore.SenderKey, MailboxSpace> counters = senders.read(changes.keySet());
    counters.replaceAll(
        (sender, before) -> {
          MailboxSpace after = before.plus(changes.get(sender));
          return after.isPossible() ? after : MailboxSpace.NONE;
        });
    senders.save(counters);
  }

  /** Returns what the deletion takes from each sender's share. Acknowledgements use no share. */
  static Map<SenderStore.SenderKey, MailboxSpace> shareChanges(List<EnvelopeHead> deleted) {
    return deleted.stream()
        .filter(head -> head.kind() == EnvelopeKind.MESSAGE)
        .collect(
            Collectors.toMap(
                head -> new SenderStore.SenderKey(head.mailboxId(), head.sender()),
                head -> new MailboxSpace(-1, -head.bodyBytes()),
                MailboxSpace::plus));
  }

  private boolean eraseQuarantined(long mailboxId) {
    List<EnvelopeHead> batch = fullBatch(EnvelopeTable.QUARANTINED, mailboxId);
    if (batch.isEmpty()) {
      return false;
    }
    DELETE_QUARANTINED.execute(entities, mailboxId, batch.get(batch.size() - 1).sequence());
    SUBTRACT_QUARANTINED.execute(entities, batch.size(), mailboxId);
    return true;
  }

  /** Returns the first envelopes if they fill a batch, and otherwise none. */
  private List<EnvelopeHead> fullBatch(EnvelopeTable table, long mailboxId) {
    List<EnvelopeHead> first =
        StoredEnvelope.heads(
            entities, FIRST.formatted(table.sqlName()), mailboxId, BoundedSweep.BATCH_SIZE);
    long bytes = 0;
    for (int count = 1; count <= first.size(); count++) {
      bytes += first.get(count - 1).bodyBytes();
      if (bytes >= OwnedRows.MAX_BYTES || count == BoundedSweep.BATCH_SIZE) {
        return first.subList(0, count);
      }
    }
    return List.of();
  }
}
