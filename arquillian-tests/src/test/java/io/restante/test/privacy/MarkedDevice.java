package io.restante.test.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An enrolled device whose name, subject and mail a search of the database can recognize. */
final class MarkedDevice {
  private static final String TABLES =
      """
      SELECT table_name, GROUP_CONCAT(CONCAT('BINARY `', column_name, '`'))
        FROM information_schema.columns WHERE table_schema = DATABASE() GROUP BY table_name
      """;

  final String name = TestDomain.unique("erased");
  final String subject = TestDomain.unique("subject");
  final String mail = TestDomain.unique("mail");
  final String path;
  final String principalId;

  /** The mailbox, for the administrator. */
  final RestMailbox mailbox;

  final RestClient client;
  private final RestClient admin;

  MarkedDevice(TestDomain domain) {
    admin = domain.admin();
    path = "/domains/" + domain.domain() + "/devices/" + name;
    mailbox = RestMailbox.named(domain, name);
    Reply enrolled = enrol(admin.withKey(name)).expect(201);
    principalId = enrolled.text("principalId");
    client = admin.withToken(enrolled.text("token"));
  }

  Reply enrol(RestClient caller) {
    Map<String, ?> settings =
        Map.of("encrypted", false, "maxPendingCount", 2_000, "maxPendingCountPerSender", 2_000);
    return caller.put(
        path,
        Map.of(
            "subject", subject, "submitTo", List.of("*"), "issueToken", true, "mailbox", settings));
  }

  /** Leaves an envelope, tombstones, and stored answers of two principals. */
  MarkedDevice used() {
    for (int i = 0; i < 3; i++) {
      mailbox.submit(mail + i, mail.getBytes(UTF_8)).expect(201);
    }
    mailbox.as(client.withKey(name)).drain(1).expect(200);
    RestClient keyed = admin.withKey(name);
    mailbox.as(keyed).drain(1).expect(200);
    mailbox.as(keyed).put(Map.of("maxEnvelopeBytes", 1_000)).expect(200);
    keyed.put("/principals/" + principalId + "/subject", Map.of("subject", subject)).expect(200);
    return this;
  }

  void awaitErased() {
    await().atMost(Duration.ofMinutes(1)).until(() -> admin.get(path).status() == 404);
  }

  /** Searches all tables, and closes the connection. */
  void requireOnlyAudited(Connection database) throws SQLException {
    try (database) {
      assertThat(tablesWith(database, name)).containsExactly("audit_record");
      assertThat(tablesWith(database, subject)).isEmpty();
      assertThat(tablesWith(database, mail)).isEmpty();
    }
  }

  static List<String> tablesWith(Connection database, String text) throws SQLException {
    List<String> found = new ArrayList<>();
    try (Statement schema = database.createStatement();
        Statement search = database.createStatement();
        ResultSet tables = schema.executeQuery(TABLES)) {
      while (tables.next()) {
        try (ResultSet rows =
            search.executeQuery(
                "SELECT 1 FROM `%s` WHERE INSTR(CONCAT_WS(' ', %s), '%s') LIMIT 1"
                    .formatted(tables.getString(1), tables.getString(2), text))) {
          if (rows.next()) {
            found.add(tables.getString(1));
          }
        }
      }
    }
    return found;
  }
}
