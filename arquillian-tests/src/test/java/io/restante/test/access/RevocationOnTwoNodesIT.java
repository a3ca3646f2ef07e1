package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Freeze;
import io.restante.test.harness.GeneralLog;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import io.restante.test.request.Refusals;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes of access on one node, as the other node sees them. It learns of them within two seconds.
 * The tests wait longer, because the machine may be busy.
 */
@OnTwoNodes
class RevocationOnTwoNodesIT {

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Pattern CACHE_LOAD =
      Pattern.compile("t.token_hash = UNHEX|LEFT JOIN access_grant g|m.name = k.name");
  private static final String EVICT_ALL = "UPDATE change_counter SET number = number + 1";

  private static OwnServer own;
  private static TestDomain fixture;

  @BeforeAll
  static void start() {
    own = TwoNodes.running();
    fixture = TestDomain.newDomain(own.admin(0));
  }

  private static RestClient onOtherNode(TestPrincipal principal) {
    RestClient client = RestClient.at(own.baseUri(1)).withToken(principal.token());
    client.get("/whoami").expect(200);
    return client;
  }

  private static void awaitStatus(RestClient client, String path, int status) {
    Awaitility.await()
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(100))
        .untilAsserted(() -> assertThat(client.get(path).status()).isEqualTo(status));
  }

  @Test
  void revokedTokenBecomesInvalidOnTheOtherNode() {
    TestPrincipal principal = fixture.receiver();
    RestClient client = onOtherNode(principal);

    own.admin(0).delete(pathOfToken(principal)).expect(204);

    assertThat(principal.client().get("/whoami").status()).isEqualTo(401);
    awaitStatus(client, "/whoami", 401);
  }

  @Test
  void disabledPrincipalIsRefusedByTheOtherNode() {
    TestPrincipal principal = fixture.receiver();
    RestClient client = onOtherNode(principal);

    own.admin(0).delete("/principals/" + principal.id()).expect(204);

    awaitStatus(client, "/whoami", 401);
  }

  @Test
  void removedGrantStopsWorkingOnTheOtherNode() {
    TestPrincipal principal = fixture.receiver();
    RestClient client = onOtherNode(principal);
    String path = fixture.mailbox().path() + "/envelopes";
    client.get(path).expect(200);

    Reply withdrawn =
        own.admin(0)
            .with("If-Match", "\"2\"")
            .put("/principals/" + principal.id() + "/grants", Map.of("grants", List.of()));

    withdrawn.expect(200);
    awaitStatus(client, path, 404);
  }

  /** A refresh or a busy machine causes reads, so the test looks for one quiet period. */
  @Test
  void warmCallerCostsNoStatementWhileOthersChange(@TempDir Path directory) throws Exception {
    TestPrincipal principal = fixture.receiver();
    RestClient client = onOtherNode(principal);
    String path = fixture.mailbox().path() + "/envelopes";
    AtomicLong known = new AtomicLong();
    GeneralLog log = GeneralLog.startInFile(own, directory);
    try {
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(500))
          .during(Duration.ofSeconds(5))
          .until(
              () -> {
                fixture.receiver();
                client.get(path).expect(200);
                long reads = CACHE_LOAD.matcher(log.text()).results().count();
                return known.getAndSet(reads) == reads;
              });
    } finally {
      GeneralLog.stop(own);
    }
    assertThat(known).hasPositiveValue();
  }

  @Test
  void frozenNodeThatHoldsTheCounterDelaysARevocationOnlyForSeconds() throws SQLException {
    TestPrincipal first = fixture.receiver();
    TestPrincipal second = fixture.receiver();
    RestClient client = onOtherNode(second);
    CompletableFuture<Reply> interrupted;

    try (LockedTable log = new LockedTable(own.openDatabase(), "change_log")) {
      interrupted = own.admin(0).sendAsync("DELETE", pathOfToken(first), null);
      log.awaitStatement("INSERT INTO change_log");
      Freeze.during(
          own.node(0).pid(),
          () -> {
            log.unlock();
            own.admin(1).delete(pathOfToken(second)).expect(204);
          });
    }

    client.get("/whoami").expect(401);
    assertThat(interrupted.join().code()).isIn("UNAVAILABLE", "UNKNOWN_OUTCOME");
    awaitStatus(first.client(), "/whoami", 200);
  }

  @Test
  void idleLimitOfARevocationEndsWithItsTransaction(@TempDir Path directory) throws Exception {
    TestPrincipal principal = fixture.receiver();
    Pattern reset =
        Pattern.compile(
            "(?s)\\s(\\d+) Execute\\s+SET idle_transaction_timeout.*?\\s\\1 Query\\s+"
                + "SET idle_transaction_timeout = DEFAULT");
    GeneralLog log = GeneralLog.startInFile(own, directory);
    try {
      own.admin(0).delete(pathOfToken(principal)).expect(204);

      Awaitility.await()
          .atMost(LIMIT)
          .untilAsserted(() -> assertThat(log.text()).containsPattern(reset));
    } finally {
      GeneralLog.stop(own);
    }
  }

  private static String pathOfToken(TestPrincipal principal) {
    return "/principals/" + principal.id() + "/tokens/" + principal.tokenId();
  }

  @Test
  void gapInTheLogAppliesChangesBySql() throws SQLException {
    TestPrincipal principal = fixture.principal();
    RestClient client = onOtherNode(principal);

    disableBySql(principal);
    execute(EVICT_ALL);

    awaitStatus(client, "/whoami", 401);
  }

  @Test
  void otherNodeFindsResourcesThatWereDeletedAndCreatedAgain() {
    String domain = "/domains/" + fixture.domain();
    List<String> resources = List.of("/mailboxes/m", "/queues/q", "/collections/c", "/topics/t");
    RestClient other = own.admin(1);
    for (int run = 0; run < 2; run++) {
      resources.forEach(path -> own.admin(0).put(domain + path, Map.of()).expect(201));
      own.admin(0).put(domain + "/topics/t/groups/g", Map.of()).expect(201);

      Awaitility.await()
          .atMost(LIMIT)
          .untilAsserted(
              () ->
                  assertThat(
                          List.of(
                              other.get(domain + "/mailboxes/m/envelopes"),
                              other.post(domain + "/queues/q/receive", Map.of()),
                              other.put(
                                  domain + "/collections/c/records/k", Map.of("value", Map.of())),
                              other.get(domain + "/topics/t/events"),
                              other.post(domain + "/topics/t/groups/g/receive", Map.of())))
                      .allMatch(reply -> reply.status() < 300));

      resources.forEach(path -> own.admin(0).delete(domain + path + "?force=true").expect(204));
    }
  }

  @Test
  void newChangeOverwritesTheOneThatIsTenThousandOlder() throws SQLException {
    TestPrincipal older = fixture.receiver();
    execute(
        "UPDATE change_counter SET number = 9999 + (SELECT MAX(number) FROM change_log WHERE changed_id = '%s')"
            .formatted(older.id()));

    TestPrincipal newer = fixture.receiver();

    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT GROUP_CONCAT(changed_id) FROM change_log WHERE changed_id IN ('%s', '%s')"
                    .formatted(older.id(), newer.id()))) {
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo(newer.id());
    }
  }

  private static void disableBySql(TestPrincipal principal) throws SQLException {
    execute(
        "UPDATE principal SET disabled_at = created_at WHERE principal_id = '%s'"
            .formatted(principal.id()));
  }

  /** Repeated ten times, because the two requests rarely run at the same moment. */
  @Test
  void lastTwoAdministratorsCannotRemoveEachOther() throws SQLException {
    for (int run = 0; run < 10; run++) {
      List<TestPrincipal> last =
          List.of(
              fixture.principal(new TestDomain.Grant("*", "admin", "*")),
              fixture.principal(new TestDomain.Grant("*", "admin", "*")));
      List<RestClient> clients = List.of(last.get(0).client(), onOtherNode(last.get(1)));
      clients.forEach(client -> client.get("/domains").expect(200));
      hideOtherAdministrators(last);
      try {
        List<Reply> replies =
            Together.call(2, i -> clients.get(i).delete("/principals/" + last.get(1 - i).id()));

        assertThat(replies).filteredOn(reply -> reply.status() == 204).hasSize(1);
        int stays = replies.get(0).status() == 204 ? 0 : 1;
        Reply withdrawn =
            clients
                .get(stays)
                .with("If-Match", "\"2\"")
                .put("/principals/" + last.get(stays).id() + "/grants", "{\"grants\":[]}");
        Refusals.require(withdrawn, 409, "CONFLICT");
        String erasure = "/principals/" + last.get(stays).id() + "?erase=true";
        Refusals.require(clients.get(stays).delete(erasure), 409, "CONFLICT");
      } finally {
        execute("UPDATE access_grant SET resource = '*' WHERE resource = 'hidden'");
        execute(EVICT_ALL);
        awaitStatus(own.admin(0), "/admin/nodes", 200);
        awaitStatus(own.admin(1), "/admin/nodes", 200);
      }
    }
  }

  private static void hideOtherAdministrators(List<TestPrincipal> last) throws SQLException {
    execute(
        """
        UPDATE access_grant g JOIN principal p ON p.id = g.principal SET g.resource = 'hidden'
          WHERE g.domain = '*' AND g.capability = 'admin' AND g.resource = '*'
            AND p.principal_id NOT IN ('%s', '%s')
        """
            .formatted(last.get(0).id(), last.get(1).id()));
  }

  private static void execute(String sql) throws SQLException {
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
