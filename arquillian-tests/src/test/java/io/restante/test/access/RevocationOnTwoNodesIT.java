package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import io.restante.test.request.Refusals;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Changes of access on one node, as the other node sees them. It caches tokens and grants for two
 * seconds. The tests wait longer, because the machine may be busy.
 */
@OnTwoNodes
class RevocationOnTwoNodesIT {

  private static final Duration LIMIT = Duration.ofSeconds(20);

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

    own.admin(0)
        .delete("/principals/" + principal.id() + "/tokens/" + principal.tokenId())
        .expect(204);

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
      } finally {
        execute("UPDATE access_grant SET resource = '*' WHERE resource = 'hidden'");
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
