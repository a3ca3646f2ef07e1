package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Starts with a token in {@code restante.admin.token} whose principal was erased. */
@OnFaultServer
class FirstTokenIT {
  private static final String WARNING = "The token in restante.admin.token gives no access";

  private final OwnServer own = FaultServer.running();
  private final RestClient admin = own.admin(0);

  /** One test has both cases, because a deployment is expensive. */
  @Test
  void noStartBringsAnErasedAdministratorBack() {
    String ofThisRelease = "rst_" + UUID.randomUUID();
    String ofEarlierRelease = "rst_" + UUID.randomUUID();
    try (Redeployment ear = Redeployment.on(own)) {
      String log =
          start(
              ear,
              ofThisRelease,
              () -> {
                erase(ofThisRelease);
                createAsEarlierReleases(ofEarlierRelease);
                erase(ofEarlierRelease);
              });
      assertThat(log).doesNotContain(WARNING);

      for (String token : new String[] {ofThisRelease, ofEarlierRelease}) {
        assertThat(start(ear, token, () -> admin.withToken(token).get("/whoami").expect(401)))
            .contains(WARNING)
            .doesNotContain(token);
      }
    }
  }

  private String start(Redeployment ear, String token, Runnable whileDeployed) {
    Redeployment.Attempt attempt =
        ear.with(
            Map.of("restante.admin.token", token),
            () -> {
              own.node(0).awaitReady();
              whileDeployed.run();
            });
    assertThat(attempt.deployed()).as(attempt.log()).isTrue();
    return attempt.log();
  }

  /** Leaves no row in {@code first_token}. */
  private void createAsEarlierReleases(String token) {
    String id =
        admin
            .post("/principals", Map.of("name", TestDomain.unique("first"), "kind", "OPERATOR"))
            .expect(201)
            .text("principalId");
    own.executeBesideTheNodes(
        """
        INSERT INTO access_token (token_id, principal, token_hash, label, created_at)
        SELECT UUID(), id, UNHEX(SHA2('%s', 256)), 'first start', created_at
        FROM principal WHERE principal_id = '%s'
        """
            .formatted(token, id));
  }

  private void erase(String token) {
    String path =
        "/principals/" + admin.withToken(token).get("/whoami").expect(200).text("principalId");
    assertThat(admin.delete(path + "?erase=true").status()).isBetween(200, 204);
    await().atMost(Duration.ofMinutes(1)).until(() -> admin.get(path).status() == 404);
  }
}
