package io.restante.mailbox.status;

import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeState;
import io.restante.mailbox.EnvelopeStatus;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.StoredOutcome;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds an identity in the tables {@code tombstone}, {@code envelope} and {@code
 * quarantined_envelope}, by their unique keys and without a lock.
 *
 * <p>It is one statement for two reasons. Its snapshot cannot miss an envelope that moves between
 * the tables. And the number of round trips does not tell a sender where a hidden envelope is.
 */
@ApplicationScoped
public class EnvelopeStatusStore {
  private static final String OF_IDENTITY =
      """
       FROM domain d STRAIGHT_JOIN mailbox m FORCE INDEX (mailbox_name) ON m.domain_id = d.id
        STRAIGHT_JOIN %s e FORCE INDEX (%s) ON e.mailbox_id = m.id
        WHERE d.name = ?1 AND m.name = ?2 AND e.sender = ?3 AND e.message_id = ?4
      """;

  private static final String TOMBSTONE =
      "SELECT e.sender, e.message_id, 'FINALIZED', e.accepted_at, e.expires_at,"
          + " e.finalized_at, e.outcome, e.discard_reason, e.outcome IS NOT NULL, FALSE"
          + OF_IDENTITY.formatted("tombstone", "PRIMARY");

  /** A quarantined envelope comes last, because its identity is free again when it has expired. */
  private static final List<EnvelopeState> PRECEDENCE =
      List.of(EnvelopeState.FINALIZED, EnvelopeState.PENDING, EnvelopeState.QUARANTINED);

  private static final SqlStatement FIND =
      SqlStatement.numbered(
          TOMBSTONE
              + unionWith(EnvelopeState.PENDING, "envelope")
              + unionWith(EnvelopeState.QUARANTINED, "quarantined_envelope"));

  @PersistenceContext private EntityManager entities;

  /** Returns the status of an envelope at a time, unless neither it nor its tombstone exists. */
  public Optional<EnvelopeStatus> find(
      MailboxAddress mailbox, EnvelopeIdentity envelope, Instant now) {
    return FIND
        .list(
            entities,
            EnvelopeStatusStore::read,
            mailbox.domain(),
            mailbox.mailbox(),
            envelope.sender(),
            envelope.messageId())
        .stream()
        .min(Comparator.comparingInt(row -> PRECEDENCE.indexOf(row.stored().state())))
        .flatMap(row -> row.at(now));
  }

  private static String unionWith(EnvelopeState state, String table) {
    return " UNION ALL SELECT e.sender, e.message_id, '"
        + state
        + "', e.accepted_at, e.expires_at, NULL, NULL, NULL, e.outcome_visible,"
        + " e.report_to IS NOT NULL"
        + OF_IDENTITY.formatted(table, table + "_identity");
  }

  private static StatusRow read(ResultRow row) throws SQLException {
    String sender = row.text();
    String messageId = row.text();
    EnvelopeState state = EnvelopeState.valueOf(row.text());
    Instant acceptedAt = row.instant();
    Instant expiresAt = row.instant();
    Instant finalizedAt = row.instant();
    StoredOutcome end =
        StoredOutcome.of(row.integerOrNull(), row.integerOrNull(), expiresAt, finalizedAt);
    EnvelopeStatus stored =
        new EnvelopeStatus(
            sender,
            messageId,
            state,
            acceptedAt,
            expiresAt,
            end.time(),
            row.flag(),
            end.outcome(),
            end.reason());
    return new StatusRow(stored, row.flag());
  }
}
