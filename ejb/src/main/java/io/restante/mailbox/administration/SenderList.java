package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.engine.resource.CursorCodec;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.EnvelopeReader;
import io.restante.mailbox.service.SenderIds;
import io.restante.mailbox.service.SequenceRange;
import io.restante.mailbox.store.MailboxSpace;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.time.ForExpiry;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Shows who fills a mailbox. Each page adds up the pending envelopes, without a lock and without
 * their bodies. So a mailbox needs no counters for this.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SenderList {
  private static final int TIMEOUT_SECONDS = 25;
  private static final int ER_STATEMENT_TIMEOUT = 1969;

  private static final String PAGE =
      """
      SET STATEMENT max_statement_time = %1$d FOR
      SELECT s.sender, IF(?9, p.name, NULL), s.envelopes, s.bytes, s.oldest, s.newest, s.size, s.total
        FROM (SELECT g.*, g.%2$s AS size, COUNT(*) OVER () AS total
          FROM (SELECT e.sender, COUNT(*) AS envelopes, SUM(e.body_bytes) AS bytes,
              MIN(e.accepted_at) AS oldest, MAX(e.sequence) AS newest
            FROM envelope e %3$s
            WHERE e.mailbox_id = ?1 AND e.sequence >= ?2 AND e.sequence < ?3
              AND (e.expires_at IS NULL OR e.expires_at > ?4) AND (?5 IS NULL OR e.sender = ?5)
            GROUP BY e.sender) g) s
        LEFT JOIN principal p ON p.principal_id = s.sender
        WHERE s.size < ?6 OR (s.size = ?6 AND s.sender > ?7)
        ORDER BY s.size DESC, s.sender LIMIT ?8
      """;

  private static final Map<String, String> SORTS =
      Map.of("pendingCount", "envelopes", "pendingBytes", "bytes");

  @PersistenceContext private EntityManager entities;
  @Inject private EnvelopeInspection inspection;
  @Inject private EnvelopeReader reader;
  @Inject private AccessControl access;
  @Inject private CursorCodec cursors;
  @Inject @ForExpiry private Clock clock;

  /** The parameters of a page. Each text may be null. */
  public record Query(String sender, String sort, String cursor, int limit) {}

  /**
   * The pending envelopes of a sender.
   *
   * @param name null unless the caller is an administrator, and the sender a principal
   */
  public record Sender(
      String id, String name, MailboxSpace taken, Instant oldestAcceptedAt, long lastSequence) {}

  /**
   * A page of senders.
   *
   * @param nextCursor null on the last page
   */
  public record Page(List<Sender> senders, long total, String nextCursor) {}

  private record SenderRow(Sender sender, long size, long total) {
    static SenderRow read(ResultRow row) throws SQLException {
      Sender sender =
          new Sender(
              row.text(),
              row.text(),
              new MailboxSpace(row.number(), row.number()),
              row.instant(),
              row.number());
      return new SenderRow(sender, row.number(), row.number());
    }
  }

  /** Returns senders, the largest first. */
  public Page page(Caller caller, MailboxAddress address, Query query) {
    long id = inspection.require(caller, address);
    String size = SORTS.get(Objects.requireNonNullElse(query.sort(), "pendingCount"));
    if (size == null) {
      throw new ValidationFailedException("sort", "must be pendingCount or pendingBytes");
    }
    String list = "senders#" + id + " " + size;
    String[] after =
        (query.cursor() == null ? Long.MAX_VALUE + " " : cursors.decryptText(list, query.cursor()))
            .split(" ", 2);
    SequenceRange range = reader.range(id);
    // The index of identities finds a small sender without reading the others.
    String index =
        query.sender() == null
            ? "FORCE INDEX (PRIMARY)"
            : "FORCE INDEX (PRIMARY, envelope_identity)";
    List<SenderRow> found =
        select(
            SqlStatement.numbered(PAGE.formatted(TIMEOUT_SECONDS, size, index)),
            id,
            range.first(),
            range.end(),
            clock.instant(),
            SenderIds.optional(query.sender()),
            Long.parseLong(after[0]),
            after[1],
            query.limit() + 1,
            access.isAdministrator(caller));
    SenderRow last = found.size() > query.limit() ? found.get(query.limit() - 1) : null;
    return new Page(
        found.stream().limit(query.limit()).map(SenderRow::sender).toList(),
        found.isEmpty() ? 0 : found.get(0).total(),
        last == null ? null : cursors.encryptText(list, last.size() + " " + last.sender().id()));
  }

  private List<SenderRow> select(SqlStatement page, Object... parameters) {
    try {
      return page.list(entities, SenderRow::read, parameters);
    } catch (PersistenceException failure) {
      if (DatabaseErrors.number(failure) != ER_STATEMENT_TIMEOUT) {
        throw failure;
      }
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "The database has not added up this mailbox within %d seconds. Try again later."
              .formatted(TIMEOUT_SECONDS));
    }
  }
}
