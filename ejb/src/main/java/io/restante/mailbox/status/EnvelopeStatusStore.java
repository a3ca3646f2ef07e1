package io.restante.mailbox.status;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.EnvelopeState;
import io.restante.mailbox.EnvelopeStatus;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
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
          + " e.finalized_at, e.outcome IS NOT NULL,"
          + " ELT(e.outcome, 'ACKNOWLEDGED', 'DISCARDED', 'REPLACED', 'EXPIRED'),"
          + " IF(e.outcome = 2, e.discard_reason, NULL), FALSE"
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
        + "', e.accepted_at, e.expires_at, NULL, e.outcome_visible, NULL, NULL,"
        + " e.report_to IS NOT NULL"
        + OF_IDENTITY.formatted(table, table + "_identity");
  }

  private static StatusRow read(ResultRow row) throws SQLException {
    EnvelopeStatus stored =
        new EnvelopeStatus(
            row.text(),
            row.text(),
            EnvelopeState.valueOf(row.text()),
            row.instant(),
            row.instant(),
            row.instant(),
            row.flag(),
            outcome(row.text()),
            reason(row.integer()));
    return new StatusRow(stored, row.flag());
  }

  private static EnvelopeOutcome outcome(String name) {
    return name == null ? null : EnvelopeOutcome.valueOf(name);
  }

  /** Returns null for 0, as which JDBC reads NULL. */
  private static DiscardReason reason(int code) {
    return Arrays.stream(DiscardReason.values())
        .filter(reason -> reason.code() == code)
        .findFirst()
        .orElse(null);
  }
}
