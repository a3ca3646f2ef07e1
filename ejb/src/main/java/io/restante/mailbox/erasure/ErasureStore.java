package io.restante.mailbox.erasure;

import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds erasures in the tables {@code principal} and {@code device}. The row of the principal is
 * the lock of its erasure, and keeps its names reserved.
 */
@ApplicationScoped
class ErasureStore {
  private static final SqlStatement OF_DEVICES =
      new SqlStatement(
          """
          SELECT p.id, p.principal_id, v.name FROM JSON_TABLE(?, '$[*]' COLUMNS (
              name VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
            STRAIGHT_JOIN device v FORCE INDEX (PRIMARY)
              ON v.domain_id = (SELECT d.id FROM domain d WHERE d.name = ?) AND v.name = k.name
            STRAIGHT_JOIN principal p FORCE INDEX (PRIMARY) ON p.id = v.principal
          """);
  private static final SqlStatement OF_PRINCIPAL =
      new SqlStatement(
          """
          SELECT d.name, v.name FROM principal p JOIN device v ON v.principal = p.id
            JOIN domain d ON d.id = v.domain_id WHERE p.principal_id = ?
          """);
  private static final SqlStatement OLDEST =
      new SqlStatement(
          """
          SELECT d.name, v.name, p.id, p.principal_id, p.name, v.mailbox_id
            FROM principal p FORCE INDEX (principal_erasing)
            LEFT JOIN device v ON v.principal = p.id LEFT JOIN domain d ON d.id = v.domain_id
            WHERE p.erasing_since IS NOT NULL ORDER BY p.erasing_since LIMIT ?
          """);
  private static final SqlStatement LOCK =
      new SqlStatement(
          """
          SELECT p.principal_id FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
            STRAIGHT_JOIN principal p FORCE INDEX (PRIMARY) ON p.id = k.id
            WHERE p.erasing_since IS NOT NULL FOR UPDATE
          """);
  private static final SqlStatement MAIL =
      SqlStatement.numbered(
          """
          SELECT m.id FROM JSON_TABLE(?1, '$[*]' COLUMNS (id BIGINT PATH '$')) k
            STRAIGHT_JOIN mailbox m FORCE INDEX (PRIMARY) ON m.id = k.id
          UNION SELECT resource_id FROM prepared_part WHERE kind = 'MAILBOX' AND resource_id IN
            (SELECT j.id FROM JSON_TABLE(?1, '$[*]' COLUMNS (id BIGINT PATH '$')) j)
          """);

  @PersistenceContext private EntityManager entities;

  /** An enrolled device, with the key of its principal's row. */
  record Device(long id, String principalId, MailboxAddress address) {}

  /** Returns those devices of one domain that exist, read without a lock. */
  List<Device> find(List<MailboxAddress> devices) {
    String domain = devices.getFirst().domain();
    return OF_DEVICES.list(
        entities,
        row -> new Device(row.number(), row.text(), new MailboxAddress(domain, row.text())),
        JsonList.of(new LinkedHashSet<>(devices), (device, json) -> json.write(device.mailbox())),
        domain);
  }

  Optional<MailboxAddress> deviceOf(String principalId) {
    return OF_PRINCIPAL
        .list(entities, row -> new MailboxAddress(row.text(), row.text()), principalId)
        .stream()
        .findAny();
  }

  List<PendingErasure> oldest(int limit) {
    return OLDEST.list(entities, ErasureStore::read, limit);
  }

  /** Locks erasures by ascending id, and returns those that no other node has finished. */
  List<PendingErasure> lock(List<PendingErasure> erasures) {
    String ids = JsonList.ofIds(erasures.stream().map(PendingErasure::id).sorted().toList());
    Set<String> locked = Set.copyOf(LOCK.list(entities, ResultRow::text, ids));
    return erasures.stream().filter(erasure -> locked.contains(erasure.principalId())).toList();
  }

  /** Returns the erasures whose mailbox exists, or has an envelope in a prepared commit. */
  Set<PendingErasure> withMail(List<PendingErasure> erasures) {
    Map<Long, PendingErasure> byMailbox = new HashMap<>();
    erasures.stream()
        .filter(erasure -> erasure.mailboxId() != null)
        .forEach(erasure -> byMailbox.put(erasure.mailboxId(), erasure));
    if (byMailbox.isEmpty()) {
      return Set.of();
    }
    String ids = JsonList.ofIds(byMailbox.keySet());
    return Set.copyOf(MAIL.list(entities, row -> byMailbox.get(row.number()), ids));
  }

  private static PendingErasure read(ResultRow row) throws SQLException {
    String domain = row.text();
    String device = row.text();
    return new PendingErasure(
        row.number(),
        row.text(),
        row.text(),
        row.numberOrNull(),
        domain == null ? null : new MailboxAddress(domain, device));
  }
}
