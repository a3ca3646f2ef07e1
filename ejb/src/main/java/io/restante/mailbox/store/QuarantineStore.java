package io.restante.mailbox.store;

import io.restante.engine.encryption.KeyUseStore;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Table {@code quarantined_envelope}: clustered by mailbox and sequence, unique by identity,
 * indexed by expiry. Its rows come from table {@code envelope} and have the same columns.
 *
 * <p>A transaction that adds or removes rows has locked the row of their mailbox, whose {@code
 * quarantined_count} counts them.
 */
@ApplicationScoped
public class QuarantineStore {
  private static final String MOVED = String.join(", ", StoredEnvelope.ROWS.columns());
  private static final String OF_SEQUENCE = " WHERE mailbox_id = ? AND sequence = ?";

  private static final SqlStatement ADD =
      new SqlStatement(
          "INSERT INTO quarantined_envelope (%1$s, quarantined_at) SELECT %1$s, ? FROM envelope"
                  .formatted(MOVED)
              + OF_SEQUENCE);

  private static final SqlStatement RELEASE =
      new SqlStatement(
          "INSERT INTO envelope (%1$s) SELECT %1$s FROM quarantined_envelope".formatted(MOVED)
              + OF_SEQUENCE);

  private static final SqlStatement REMOVE =
      new SqlStatement(
          "DELETE e FROM "
              + EnvelopeStore.KEYS
              + EnvelopeStore.OF_KEYS.formatted(EnvelopeTable.QUARANTINED.sqlName()));

  private static final SqlStatement REMOVE_IDENTITY =
      new SqlStatement(
          "DELETE FROM quarantined_envelope WHERE mailbox_id = ? AND sender = ?"
              + " AND message_id = ?");

  private static final SqlStatement ADD_TO_COUNTER =
      new SqlStatement("UPDATE mailbox SET quarantined_count = quarantined_count + ? WHERE id = ?");

  private static final SqlStatement COUNT_RELEASE =
      new SqlStatement("UPDATE mailbox SET released_count = released_count + 1 WHERE id = ?");
  private static final SqlStatement LIST =
      new SqlStatement(
          "SELECT sequence, sender, message_id, accepted_at, expires_at, body_bytes,"
              + " encryption_key, quarantined_at FROM quarantined_envelope WHERE mailbox_id = ?"
              + " AND sequence > ? AND (expires_at IS NULL OR expires_at > ?)"
              + " ORDER BY sequence LIMIT ?");

  private static final String HEADS = "SELECT " + StoredEnvelope.WITHOUT_BODY + " FROM ";

  private static final String HEAD = HEADS + "quarantined_envelope e" + OF_SEQUENCE;

  private static final String EXPIRED =
      HEADS + "quarantined_envelope e WHERE e.mailbox_id = ? AND e.expires_at <= ? LIMIT ?";

  private static final String HEADS_OF_IDENTITIES =
      HEADS
          + "JSON_TABLE(?, '$[*]' COLUMNS ( "
          + Identity.JSON_COLUMNS
          + """
              )) k
                STRAIGHT_JOIN quarantined_envelope e FORCE INDEX (quarantined_envelope_identity)
                  ON e.mailbox_id = k.mailbox_id AND e.sender = k.sender
                    AND e.message_id = k.message_id
              """;

  private static final SqlStatement MAILBOXES_WITH_EXPIRED =
      new SqlStatement(
          "SELECT DISTINCT mailbox_id FROM quarantined_envelope WHERE expires_at >= ?"
              + " AND expires_at <= ? AND mailbox_id NOT IN"
              + " (SELECT m.id FROM mailbox m WHERE m.inconsistent_since IS NOT NULL) LIMIT ?");

  @PersistenceContext private EntityManager entities;
  @Inject private KeyUseStore keyUses;

  /**
   * Copies a pending envelope to this table. The caller deletes the original and updates its
   * counters. A quarantined envelope with the same identity is deleted. It has expired: otherwise
   * the new envelope would have been a duplicate.
   */
  public void add(EnvelopeHead envelope, Instant now) {
    long mailboxId = envelope.mailboxId();
    int expired =
        REMOVE_IDENTITY.execute(entities, mailboxId, envelope.sender(), envelope.messageId());
    confirmKey(EnvelopeTable.QUARANTINED, envelope);
    ADD.execute(entities, now, mailboxId, envelope.sequence());
    addToCounter(mailboxId, 1 - expired);
  }

  /** Moves an envelope back to the pending ones. */
  public void release(EnvelopeHead envelope) {
    confirmKey(EnvelopeTable.PENDING, envelope);
    RELEASE.execute(entities, envelope.mailboxId(), envelope.sequence());
    remove(List.of(envelope));
    COUNT_RELEASE.execute(entities, envelope.mailboxId());
  }

  /** Deletes envelopes, and subtracts them from the counters of their mailboxes. */
  public void remove(Collection<EnvelopeHead> envelopes) {
    envelopes.stream()
        .collect(Collectors.groupingBy(EnvelopeHead::mailboxId))
        .forEach(
            (mailboxId, heads) ->
                addToCounter(
                    mailboxId,
                    -REMOVE.execute(entities, JsonList.of(heads, EnvelopeHead::writeKeyTo))));
  }

  /** Returns up to {@code limit} expired envelopes of a mailbox. */
  public List<EnvelopeHead> expired(long mailboxId, Instant now, int limit) {
    return StoredEnvelope.heads(entities, EXPIRED, mailboxId, now, limit);
  }

  public Optional<EnvelopeHead> head(long mailboxId, long sequence) {
    return StoredEnvelope.heads(entities, HEAD, mailboxId, sequence).stream().findFirst();
  }

  /** Returns the quarantined envelopes with these identities, also expired ones. */
  public List<EnvelopeHead> heads(Collection<Identity> identities) {
    return identities.isEmpty()
        ? List.of()
        : StoredEnvelope.heads(
            entities, HEADS_OF_IDENTITIES, JsonList.of(identities, Identity::writeTo));
  }

  /** Returns quarantined envelopes above a sequence, without expired ones. */
  public List<QuarantinedEnvelope> list(long mailboxId, long after, Instant now, int limit) {
    return LIST.list(entities, QuarantineStore::quarantined, mailboxId, after, now, limit);
  }

  /**
   * Returns mailboxes with expired quarantined envelopes, read without a lock. Mailboxes with
   * inconsistent counters are left out.
   *
   * @param first no envelope expires earlier
   */
  List<Long> mailboxesWithExpired(Instant first, Instant now, int limit) {
    return MAILBOXES_WITH_EXPIRED.list(entities, ResultRow::number, first, now, limit);
  }

  private static QuarantinedEnvelope quarantined(ResultRow row) throws SQLException {
    return new QuarantinedEnvelope(
        row.number(),
        row.text(),
        row.text(),
        row.instant(),
        row.instant(),
        row.integer(),
        row.numberOrNull(),
        row.instant());
  }

  private void confirmKey(EnvelopeTable table, EnvelopeHead envelope) {
    if (envelope.isEncrypted()) {
      keyUses.confirm(table.sqlName(), envelope.encryptionKey());
    }
  }

  private void addToCounter(long mailboxId, int more) {
    if (more != 0) {
      ADD_TO_COUNTER.execute(entities, more, mailboxId);
    }
  }
}
