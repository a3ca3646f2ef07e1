package io.restante.bench.fleet;

import io.restante.bench.HttpConnection;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.PrincipalRequests;
import io.restante.server.EmbeddedMariaDb;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Devices that SQL stores, because creating them over REST would take too long. Each has a mailbox,
 * a principal, a grant and a token: copies of rows that Restante has written.
 *
 * @param connected the number of devices that connect. They are the first ones. Of the others, each
 *     tenth has an envelope, whose body Restante could not decrypt
 */
record StoredDevices(Servers servers, int count, int connected) {
  static final String NAME = "device-";

  private static final String TOKEN = "rst_bench_only_device_token_";
  private static final String ORIGINAL = "original-";

  /** The id of the rows of the first device. A new installation has only lower ones. */
  private static final int FIRST_ID = 1_000;

  /** The most rows of a transaction. */
  private static final int STEP = 20_000;

  static String mailbox(int device) {
    return NAME + device;
  }

  static String token(int device) {
    return TOKEN + device;
  }

  /** Stores the devices. Returns the token of an application that may submit to all of them. */
  String store() {
    String sender =
        principal(
            "sender",
            "APPLICATION",
            Map.of(
                "mailbox:submit",
                "mailboxes/*",
                "mailbox:receive",
                "mailboxes/" + Receipts.MAILBOX + "*",
                "queue:enqueue",
                "queues/" + ReportedFleet.QUEUE));
    servers.rest().makeMailboxes(Receipts.MAILBOX, Receipts.MAILBOXES);
    principal(ORIGINAL + 0, "DEVICE", "mailbox:receive", ORIGINAL + 0);
    servers.rest().makeMailboxes(ORIGINAL, 2);
    try (HttpConnection connection = new HttpConnection(servers.wildFly().rootUri(), sender)) {
      servers.rest().submit(connection, ORIGINAL + 1, RestSystem.newId());
    }
    StatementRunner sql = new StatementRunner(servers.database());
    List<String> copies = copies(sql);
    for (int first = 0; first < count; first += STEP) {
      String devices = "seq_%d_to_%d".formatted(first, Math.min(count, first + STEP) - 1);
      copies.forEach(copy -> sql.run(copy.formatted(devices)));
    }
    sql.run(
        "ANALYZE TABLE principal, access_grant, access_token, mailbox, mailbox_receiver, envelope");
    return sender;
  }

  /** Lets the connected devices submit. Call it before a node has cached their grants. */
  void grantSubmit(String mailboxes) {
    String name = ORIGINAL + "submitter";
    principal(name, "DEVICE", "mailbox:submit", mailboxes);
    StatementRunner sql = new StatementRunner(servers.database());
    long original = sql.number("SELECT id FROM principal WHERE name = '" + name + "'");
    Map<String, String> changes = Map.of("id", "NULL", "principal", "seq + " + FIRST_ID);
    sql.run(
        copy(sql, "access_grant", "principal = " + original, changes)
            .formatted("seq_0_to_" + (connected - 1)));
  }

  /** Fails unless each database server has these envelopes of connected devices, all finalized. */
  void checkBooks(long submitted) {
    String ids = " BETWEEN %d AND %d".formatted(FIRST_ID, FIRST_ID + connected - 1);
    Map<String, Long> books =
        Map.of(
            "SELECT SUM(next_sequence - 1) FROM mailbox WHERE id",
            submitted,
            "SELECT COUNT(*) FROM tombstone WHERE mailbox_id",
            submitted,
            "SELECT SUM(pending_count + pending_bytes) FROM mailbox WHERE id",
            0L,
            "SELECT COUNT(*) FROM envelope WHERE mailbox_id",
            0L);
    for (EmbeddedMariaDb database : servers.databases()) {
      books.forEach(
          (query, expected) -> {
            long found = new StatementRunner(database).number(query + ids);
            if (found != expected) {
              throw new IllegalStateException(query + ids + " is " + found + ", not " + expected);
            }
          });
    }
  }

  /**
   * Gives each connected device tombstones with random ids, like those of a sender that has
   * submitted before. They are one millisecond apart, and begin at the given time. Their sequence
   * is below that of any envelope, or the hourly check would find the mailboxes inconsistent.
   */
  void addTombstones(int each, Instant first) {
    StatementRunner sql = new StatementRunner(servers.database());
    String original =
        sql.run(
            "SELECT CONCAT(mailbox_id, ' AND message_id = ', QUOTE(message_id)) FROM tombstone WHERE mailbox_id >= "
                + FIRST_ID
                + " LIMIT 1");
    String copy =
        copy(
            sql,
            "tombstone",
            "mailbox_id = " + original,
            Map.of(
                "mailbox_id",
                "%d + seq MOD %d".formatted(FIRST_ID, connected),
                "message_id",
                "INSERT(INSERT(INSERT(INSERT(MD5(seq), 21, 0, '-'), 17, 0, '-'), 13, 0, '-'), 9, 0, '-')",
                "sequence",
                "0",
                "finalized_at",
                StatementRunner.literal(first) + " + INTERVAL 1000 * seq MICROSECOND"));
    long rows = (long) each * connected;
    for (long from = 0; from < rows; from += STEP) {
      sql.run(copy.formatted("seq_%d_to_%d".formatted(from, Math.min(rows, from + STEP) - 1)));
    }
    sql.run("ANALYZE TABLE tombstone");
  }

  /** Adds an envelope with a time of expiry to each of the first sleeping devices. */
  void addExpiring(int devices, Instant expiry) {
    StatementRunner sql = new StatementRunner(servers.database());
    String range =
        " BETWEEN %d AND %d".formatted(FIRST_ID + connected, FIRST_ID + connected + devices - 1);
    long filled = sql.number("SELECT id FROM mailbox WHERE name = '" + ORIGINAL + "1'");
    String copy =
        copy(
            sql,
            "envelope",
            "mailbox_id = " + filled,
            Map.of(
                "mailbox_id", "m_id",
                "sequence", "m_sequence",
                "message_id", "CONCAT('expiring-', m_sequence)",
                "expires_at", StatementRunner.literal(expiry)));
    sql.inTransaction(
        copy.formatted(
            "(SELECT id AS m_id, next_sequence AS m_sequence FROM mailbox WHERE id"
                + range
                + ") m"),
        """
        UPDATE mailbox m JOIN envelope e ON e.mailbox_id = m.id AND e.sequence = m.next_sequence
          SET m.next_sequence = m.next_sequence + 1, m.pending_count = m.pending_count + 1,
            m.pending_bytes = m.pending_bytes + e.body_bytes WHERE m.id
        """
            + range);
  }

  /** Creates a principal with one grant, and returns its token. */
  String principal(String name, String kind, String capability, String mailboxes) {
    return principal(name, kind, Map.of(capability, "mailboxes/" + mailboxes));
  }

  private String principal(String name, String kind, Map<String, String> resourceByCapability) {
    try (RestanteClient client = servers.client()) {
      PrincipalRequests principals = client.principals();
      String id =
          principals.create(JsonObject.of("name", name).with("kind", kind)).text("principalId");
      List<JsonObject> grants = new ArrayList<>();
      resourceByCapability.forEach(
          (capability, resource) ->
              grants.add(
                  JsonObject.of("domain", "main")
                      .with("capability", capability)
                      .with("resource", resource)));
      principals.putGrants(id, 1, grants);
      return principals.issueToken(id, JsonObject.of("label", name)).text("token");
    }
  }

  /** Returns statements with a placeholder for the table of device numbers, {@code seq}. */
  private List<String> copies(StatementRunner sql) {
    String original = "SELECT id FROM %s WHERE name = '" + ORIGINAL + "%d'";
    long principal = sql.number(original.formatted("principal", 0));
    long empty = sql.number(original.formatted("mailbox", 0));
    long filled = sql.number(original.formatted("mailbox", 1));
    String id = "seq + " + FIRST_ID;
    String name = "CONCAT('" + NAME + "', seq)";
    String resource = "CONCAT('mailboxes/', " + name + ")";
    String hash = "UNHEX(SHA2(CONCAT('" + TOKEN + "', seq), 256))";
    String uuid = "CONCAT('00000000-0000-7000-8000-', LPAD(seq, 12, '0'))";
    String mailbox = "IF(seq >= %d AND seq MOD 10 = 0, %d, %d)".formatted(connected, filled, empty);
    return List.of(
        copy(
            sql,
            "principal",
            "id = " + principal,
            Map.of("id", id, "principal_id", uuid, "name", name)),
        copy(
            sql,
            "access_grant",
            "principal = " + principal,
            Map.of("id", id, "principal", id, "resource", resource)),
        copy(
            sql,
            "access_token",
            "principal = " + principal,
            Map.of("id", id, "principal", id, "token_id", uuid, "token_hash", hash)),
        copy(
            sql,
            "mailbox",
            "id = " + mailbox,
            Map.of("id", id, "name", name, "opaque_id", uuid, "acknowledgements", "'FINALIZED'")),
        copy(
            sql,
            "envelope",
            "mailbox_id = " + filled + " AND mailbox_id = " + mailbox,
            Map.of("mailbox_id", id)),
        "INSERT INTO mailbox_receiver (mailbox_id, seen_at) SELECT " + id + ", NOW(3) FROM %s");
  }

  /** Reads the columns from the database, so that the statement fits the schema of each release. */
  private static String copy(
      StatementRunner sql, String table, String original, Map<String, String> changes) {
    String columns =
        sql.run(
            "SELECT GROUP_CONCAT(column_name) FROM information_schema.columns"
                + " WHERE table_schema = DATABASE() AND is_generated = 'NEVER'"
                + " AND table_name = '%s'".formatted(table));
    String values =
        Arrays.stream(columns.split(","))
            .map(column -> changes.getOrDefault(column, column))
            .collect(Collectors.joining(", "));
    return "INSERT INTO %1$s (%2$s) SELECT %3$s FROM %%s STRAIGHT_JOIN %1$s WHERE %4$s"
        .formatted(table, columns, values, original);
  }
}
