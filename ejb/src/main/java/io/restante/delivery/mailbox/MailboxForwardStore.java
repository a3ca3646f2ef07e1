package io.restante.delivery.mailbox;

import io.restante.access.Caller;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.SequenceRange;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Table {@code mailbox_forward}, by the id of the mailbox. A change of the settings locks the
 * mailbox first. The results of batches lock only these rows, by ascending id. Reads take no locks.
 */
@ApplicationScoped
class MailboxForwardStore {
  private static final String OF_IDS =
      """
       FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
        STRAIGHT_JOIN mailbox_forward f FORCE INDEX (PRIMARY) ON f.mailbox_id = k.id
        STRAIGHT_JOIN mailbox r FORCE INDEX (PRIMARY) ON r.id = f.mailbox_id
      """;

  private static final SqlStatement READ =
      new SqlStatement(
          "SELECT f.mailbox_id, f.revision, d.name, r.name, "
              + MailboxForwardState.COLUMNS
              + ", IF(r.inconsistent_since IS NULL, r.first_sequence, 1), r.next_sequence"
              + OF_IDS
              + " STRAIGHT_JOIN domain d FORCE INDEX (PRIMARY) ON d.id = r.domain_id");

  private static final SqlStatement LIMITS =
      new SqlStatement(
          "SELECT f.mailbox_id, q.payload_limit_bytes"
              + OF_IDS
              + " STRAIGHT_JOIN queue q FORCE INDEX (queue_name)"
              + " ON q.domain_id = r.domain_id AND q.name = f.queue");

  private static final SqlStatement BACKLOGS =
      new SqlStatement(
          """
          SELECT f.mailbox_id, r.pending_count > 0, f.failing_since IS NOT NULL
            FROM mailbox_forward f FORCE INDEX (PRIMARY)
            STRAIGHT_JOIN mailbox r FORCE INDEX (PRIMARY) ON r.id = f.mailbox_id
            WHERE f.mailbox_id > ? ORDER BY f.mailbox_id LIMIT ?
          """);

  private static final SqlStatement DEVICES =
      new SqlStatement(
          """
          SELECT p.principal_id, e.name FROM JSON_TABLE(?, '$[*]' COLUMNS (
              id VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
            STRAIGHT_JOIN principal p ON p.principal_id = k.id
            STRAIGHT_JOIN device e FORCE INDEX (device_principal) ON e.principal = p.id
            STRAIGHT_JOIN domain d FORCE INDEX (PRIMARY) ON d.id = e.domain_id WHERE d.name = ?
          """);

  private static final SqlStatement PUT =
      SqlStatement.numbered(
          """
          INSERT INTO mailbox_forward (mailbox_id, queue, device_names, runs_as, revision, created_at)
            VALUES (?1, ?2, ?3, ?4, 1, ?5) ON DUPLICATE KEY UPDATE queue = ?2, device_names = ?3,
              runs_as = ?4, revision = revision + 1, failing_since = NULL, last_error = NULL
          """);

  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM mailbox_forward WHERE mailbox_id = ?");

  private static final SqlStatement RECORD =
      SqlStatement.numbered(
          """
          UPDATE mailbox_forward SET accepted_at = IF(?3, ?5, accepted_at), last_error = ?4,
              failing_since = IF(?4 IS NULL, NULL, COALESCE(failing_since, ?5))
            WHERE mailbox_id = ?1 AND revision = ?2
          """);

  @PersistenceContext private EntityManager entities;

  /** Says whether a forward has work. */
  record Backlog(long mailboxId, boolean hasEnvelopes, boolean isFailing) {}

  /**
   * What a batch has shown.
   *
   * @param failure null if no envelope is known to wait
   */
  record Result(MailboxForward forward, boolean hasAccepted, String failure) {}

  /** Returns those of the forwards that exist. */
  List<MailboxForward> read(Collection<Long> mailboxIds) {
    return READ.list(entities, MailboxForwardStore::forward, JsonList.ofIds(mailboxIds));
  }

  Optional<MailboxForwardState> state(long mailboxId) {
    return read(List.of(mailboxId)).stream().findFirst().map(MailboxForward::state);
  }

  List<Backlog> backlogs(long after, int limit) {
    return BACKLOGS.list(
        entities, row -> new Backlog(row.number(), row.flag(), row.flag()), after, limit);
  }

  Map<Long, Integer> payloadLimits(Collection<Long> mailboxIds) {
    return LIMITS
        .list(entities, row -> Map.entry(row.number(), row.integer()), JsonList.ofIds(mailboxIds))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns the names of those senders that are devices of a domain, by their ids. */
  Map<String, String> deviceNames(String domain, Collection<String> senders) {
    String ids = JsonList.of(senders, (sender, json) -> json.write(sender));
    return DEVICES.list(entities, row -> Map.entry(row.text(), row.text()), ids, domain).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  void put(long mailboxId, MailboxForwardSettings settings, Caller runsAs, Instant now) {
    PUT.execute(
        entities, mailboxId, settings.queue(), settings.deviceNames(), runsAs.principalId(), now);
  }

  void delete(long mailboxId) {
    DELETE.execute(entities, mailboxId);
  }

  void record(Result result, Instant now) {
    RECORD.execute(
        entities,
        result.forward().mailboxId(),
        result.forward().revision(),
        result.hasAccepted(),
        result.failure(),
        now);
  }

  private static MailboxForward forward(ResultRow row) throws SQLException {
    long mailboxId = row.number();
    long revision = row.number();
    MailboxAddress address = new MailboxAddress(row.text(), row.text());
    return new MailboxForward(
        mailboxId,
        revision,
        address,
        MailboxForwardState.read(address.mailbox(), row),
        new SequenceRange(row.number(), row.number()));
  }
}
