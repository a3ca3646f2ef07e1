package io.restante.mailbox.store;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.stream.JsonGenerator;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.DELETE;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Table {@code mailbox_sender}: the counters of each sender, in the mailboxes that have a quota per
 * sender. Acknowledgement envelopes do not count. A transaction reads and writes these rows after
 * it has locked their mailbox, so a crash leaves them together with their envelopes.
 */
@ApplicationScoped
public class SenderStore {
  /** The envelopes of the mailbox {@code ?1} that count. Without a share, this reads none. */
  private static final String COUNTED =
      """
      mailbox m STRAIGHT_JOIN envelope e FORCE INDEX (PRIMARY) ON e.mailbox_id = m.id
        WHERE m.id = ?1 AND e.kind = 0
          AND COALESCE(m.max_pending_count_per_sender, m.max_pending_bytes_per_sender) IS NOT NULL
      """;

  /** Selects the number of senders in the mailbox {@code ?1} whose counters are wrong. */
  public static final String MISCOUNTED =
      """
      SELECT COUNT(*) FROM (SELECT u.sender
        FROM (SELECT e.sender, COUNT(*) AS n, SUM(e.body_bytes) AS bytes FROM %s GROUP BY e.sender
          UNION ALL SELECT sender, -pending_count, -pending_bytes FROM mailbox_sender
            WHERE mailbox_id = ?1) u
        GROUP BY u.sender HAVING SUM(u.n) <> 0 OR SUM(u.bytes) <> 0) wrong
      """
          .formatted(COUNTED);

  private static final List<String> COLUMNS =
      List.of("mailbox_id", "sender", "pending_count", "pending_bytes");

  private static final String OF_KEYS =
      """
       FROM JSON_TABLE(?, '$[*]' COLUMNS (mailbox_id BIGINT PATH '$[0]',
          sender VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]')) k
        STRAIGHT_JOIN mailbox_sender s FORCE INDEX (PRIMARY)
          ON s.mailbox_id = k.mailbox_id AND s.sender = k.sender
      """;
  private static final SqlStatement READ =
      new SqlStatement("SELECT " + SqlStatement.columns("s", COLUMNS) + OF_KEYS);
  private static final SqlStatement DELETE = new SqlStatement("DELETE s" + OF_KEYS);
  private static final BulkInsert<Map.Entry<SenderKey, MailboxSpace>> SAVE =
      BulkInsert.into("mailbox_sender", COLUMNS, SenderStore::bind)
          .orUpdate("pending_count", "pending_bytes");

  private static final SqlStatement LARGEST =
      new SqlStatement(
          "SELECT COALESCE(MAX(pending_count), 0), COALESCE(MAX(pending_bytes), 0)"
              + " FROM mailbox_sender WHERE mailbox_id = ?");
  private static final SqlStatement COUNT =
      new SqlStatement(
          """
          SELECT COUNT(*), COALESCE(SUM(s.body_bytes), 0) FROM (
            SELECT e.body_bytes FROM envelope e FORCE INDEX (envelope_identity)
              WHERE e.mailbox_id = ? AND e.sender = ? LIMIT ?) s
          """);
  private static final SqlStatement DELETE_ALL =
      new SqlStatement("DELETE FROM mailbox_sender WHERE mailbox_id = ?");
  private static final SqlStatement COUNT_ALL =
      SqlStatement.numbered(
          ("INSERT INTO mailbox_sender (%s) SELECT m.id, e.sender, COUNT(*), SUM(e.body_bytes)"
                  + " FROM %s GROUP BY m.id, e.sender")
              .formatted(String.join(", ", COLUMNS), COUNTED));

  @PersistenceContext private EntityManager entities;

  /** A sender in a mailbox. */
  public record SenderKey(long mailboxId, String sender) {
    private void writeTo(JsonGenerator json) {
      json.writeStartArray().write(mailboxId).write(sender).writeEnd();
    }
  }

  /** Returns the counters of each of the senders. */
  public Map<SenderKey, MailboxSpace> read(Collection<SenderKey> senders) {
    Map<SenderKey, MailboxSpace> counters = new HashMap<>();
    if (!senders.isEmpty()) {
      senders.forEach(sender -> counters.put(sender, MailboxSpace.NONE));
      READ.list(entities, SenderStore::entry, JsonList.of(senders, SenderKey::writeTo))
          .forEach(row -> counters.put(row.getKey(), row.getValue()));
    }
    return counters;
  }

  /** Counts up to {@code limit} envelopes of a sender, in a mailbox that has no counters. */
  public MailboxSpace count(SenderKey key, long limit) {
    return COUNT
        .list(
            entities,
            row -> new MailboxSpace(row.number(), row.number()),
            key.mailboxId(),
            key.sender(),
            limit)
        .getFirst();
  }

  /** Returns the most envelopes and the most bytes that a sender has, read without a lock. */
  MailboxSpace largest(long mailboxId) {
    return LARGEST
        .list(entities, row -> new MailboxSpace(row.number(), row.number()), mailboxId)
        .get(0);
  }

  /** Stores counters. A sender without envelopes loses its row. */
  public void save(Map<SenderKey, MailboxSpace> counters) {
    List<SenderKey> empty =
        counters.keySet().stream().filter(key -> counters.get(key).envelopes() == 0).toList();
    if (!empty.isEmpty()) {
      DELETE.execute(entities, JsonList.of(empty, SenderKey::writeTo));
    }
    SAVE.run(
        entities,
        counters.entrySet().stream().filter(row -> row.getValue().envelopes() > 0).toList());
  }

  /** Replaces the counters of a locked mailbox. If it has a share, this reads all its envelopes. */
  public void recount(long mailboxId) {
    // The statement reads the settings, which this transaction may have changed.
    entities.flush();
    DELETE_ALL.execute(entities, mailboxId);
    COUNT_ALL.execute(entities, mailboxId);
  }

  private static Map.Entry<SenderKey, MailboxSpace> entry(ResultRow row) throws SQLException {
    return Map.entry(
        new SenderKey(row.number(), row.text()), new MailboxSpace(row.number(), row.number()));
  }

  private static void bind(Map.Entry<SenderKey, MailboxSpace> counters, PreparedStatement row)
      throws SQLException {
    SenderKey key = counters.getKey();
    MailboxSpace room = counters.getValue();
    SqlStatement.bound(row, key.mailboxId(), key.sender(), room.envelopes(), room.bytes());
  }
}
