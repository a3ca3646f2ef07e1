package io.restante.test.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The stored bodies of a mailbox, which tests read and damage in the database. */
public final class StoredBodies {

  /** The bytes that encryption adds to a body: format, key id, nonce and tag. */
  static final int OVERHEAD = 1 + 4 + 12 + 16;

  private static final String OF_MAILBOX =
      " %s e JOIN mailbox m ON m.id = e.mailbox_id JOIN domain d ON d.id = m.domain_id";

  private static final String HERE = " WHERE d.name = ? AND m.name = ?";

  private final Database database;
  private final RestMailbox mailbox;

  private StoredBodies(Database database, RestMailbox mailbox) {
    this.database = database;
    this.mailbox = mailbox;
  }

  /** A source of connections. */
  public interface Database {
    Connection open() throws SQLException;
  }

  /** Returns the bodies of a mailbox on the shared server. */
  public static StoredBodies of(RestMailbox mailbox) {
    return of(mailbox, TestServer::openDatabase);
  }

  public static StoredBodies of(RestMailbox mailbox, Database database) {
    return new StoredBodies(database, mailbox);
  }

  /**
   * A stored body.
   *
   * @param key the id of its encryption key, or null if the body is not encrypted
   * @param bodyBytes the size of the body before encryption
   */
  record StoredBody(long sequence, byte[] body, Long key, int bodyBytes) {}

  /** Returns the bodies of the pending envelopes, by ascending sequence. */
  List<StoredBody> all() {
    return all("envelope");
  }

  List<StoredBody> quarantined() {
    return all("quarantined_envelope");
  }

  /** Changes one byte of the body of a pending envelope. A negative place counts from the end. */
  public void flip(long sequence, int place) {
    String at = place >= 0 ? Integer.toString(place + 1) : "LENGTH(e.body) + 1" + place;
    change(
        sequence,
        "e.body = INSERT(e.body, %1$s, 1, CHAR(ORD(SUBSTR(e.body, %1$s, 1)) ^ 1))".formatted(at));
  }

  /** Changes one byte of the body of a quarantined envelope. */
  public void flipQuarantined(long sequence, int place) {
    change(
        "quarantined_envelope",
        sequence,
        "e.body = INSERT(e.body, %1$d, 1, CHAR(ORD(SUBSTR(e.body, %1$d, 1)) ^ 1))"
            .formatted(place + 1));
  }

  /** Updates the row {@code e} of a pending envelope. */
  public void change(long sequence, String assignments) {
    change("envelope", sequence, assignments);
  }

  void change(String table, long sequence, String assignments) {
    String sql =
        "UPDATE" + OF_MAILBOX.formatted(table) + " SET " + assignments + HERE + " AND sequence = ?";
    try (Connection connection = database.open();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, mailbox.domain());
      statement.setString(2, mailbox.name());
      statement.setLong(3, sequence);
      assertThat(statement.executeUpdate()).as("changed rows").isEqualTo(1);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private List<StoredBody> all(String table) {
    String sql =
        "SELECT sequence, body, encryption_key, body_bytes FROM"
            + OF_MAILBOX.formatted(table)
            + HERE
            + " ORDER BY sequence";
    try (Connection connection = database.open();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, mailbox.domain());
      statement.setString(2, mailbox.name());
      List<StoredBody> bodies = new ArrayList<>();
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          bodies.add(
              new StoredBody(
                  row.getLong(1), row.getBytes(2), row.getObject(3, Long.class), row.getInt(4)));
        }
      }
      return bodies;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
