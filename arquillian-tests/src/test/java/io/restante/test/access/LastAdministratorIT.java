package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No request locks out all administrators. SQL hides those of the other tests meanwhile. */
@Tag("slow")
class LastAdministratorIT {
  private static final TestDomain.Grant ADMIN = new TestDomain.Grant("*", "admin", "*");

  private final TestDomain fixture = TestDomain.newDomain();
  private final TestPrincipal last = fixture.principal(ADMIN);
  private final TestPrincipal other = fixture.principal(ADMIN);
  private final RestClient admin = last.client();

  @BeforeEach
  void hideAllButTwoAdministrators() {
    Rows.change(
        "UPDATE access_grant g JOIN principal p ON p.id = g.principal SET g.resource = 'hidden'"
            + " WHERE g.domain = '*' AND g.capability = 'admin' AND g.resource = '*'"
            + " AND p.principal_id NOT IN (?, ?)",
        last.id(),
        other.id());
    admin.delete(token(other, other.tokenId())).expect(204);
  }

  @AfterEach
  void showAdministrators() {
    Rows.change("UPDATE access_grant SET resource = '*' WHERE resource = 'hidden'");
    Rows.change("UPDATE change_counter SET number = number + 1");
    await().until(() -> RestClient.admin().get("/admin/nodes").status() == 200);
  }

  @Test
  void administratorWithoutATokenIsNoSuccessor() {
    requireRefused(admin.delete(token(last, last.tokenId())));
    requireRefused(admin.delete(path(last)));
    requireRefused(admin.delete(path(last) + "?erase=true"));
    requireRefused(admin.with("If-Match", "\"2\"").put(path(last) + "/grants", "{\"grants\":[]}"));

    issue(other, Map.of());
    admin.delete(token(last, last.tokenId())).expect(204);
  }

  @Test
  void batchOfErasuresWithTheLastAdministratorsErasesNothing() {
    String domain = "/domains/" + fixture.domain();
    admin.put(domain + "/devices/plain", "{}").expect(201);
    RestClient first = deviceThatAdministers(domain + "/devices/first");
    RestClient second = deviceThatAdministers(domain + "/devices/second");
    admin.delete(path(last)).expect(204);
    String erasures = domain + "/device-erasures";

    Reply refused = first.post(erasures, Map.of("names", List.of("plain", "first", "second")));

    Refusals.require(refused, 409, "CONFLICT");
    assertThat(second.get(domain + "/devices/plain").expect(200).json().has("disabledAt"))
        .isFalse();
    first.post(erasures, Map.of("names", List.of("plain", "second"))).expect(200);
  }

  private RestClient deviceThatAdministers(String device) {
    Reply enrolled = admin.put(device, Map.of("issueToken", true)).expect(201);
    Map<String, String> grant = Map.of("domain", "*", "capability", "admin", "resource", "*");
    admin
        .with("If-Match", "\"1\"")
        .put(
            "/principals/" + enrolled.text("principalId") + "/grants",
            Map.of("grants", List.of(grant)))
        .expect(200);
    return admin.withToken(enrolled.text("token"));
  }

  @Test
  void lastTokenIsReplacedOnlyByOneThatDoesNotExpire() {
    String tomorrow = TestServer.now().plus(Duration.ofDays(1)).toString();
    String expiring = issue(last, Map.of("expiresAt", tomorrow)).text("tokenId");
    issue(other, Map.of("expiresAt", tomorrow));

    requireRefused(admin.delete(token(last, last.tokenId())));
    requireRefused(admin.delete(path(last)));
    admin.delete(token(last, expiring)).expect(204);

    issue(last, Map.of());
    admin.delete(token(last, last.tokenId())).expect(204);
  }

  @Test
  void whereAllTokensExpireTheLastValidOneStays() {
    String expired = issue(last, Map.of()).text("tokenId");
    String expire =
        "UPDATE access_token SET expires_at = created_at + INTERVAL ? DAY,"
            + " created_at = created_at - INTERVAL 2 DAY WHERE token_id = ?";
    Rows.change(expire, -1, expired);
    Rows.change(expire, 1, last.tokenId());

    requireRefused(admin.delete(token(last, last.tokenId())));

    Rows.change(expire, 3, expired);
    admin.delete(token(last, last.tokenId())).expect(204);
  }

  @Test
  void subjectCountsOnlyWithAProviderAndThenStays(@TempDir Path directory) {
    Map<String, String> subject = Map.of("subject", TestDomain.unique("subject"));
    admin.put(path(last) + "/subject", subject).expect(200);
    requireRefused(admin.delete(token(last, last.tokenId())));

    try (IdentityProvider provider = new IdentityProvider(directory)) {
      provider.introduce();
      RestClient signedIn = RestClient.as(provider.token("ec", subject.get("subject")));
      signedIn.delete(token(last, last.tokenId())).expect(204);

      Refusals.require(signedIn.delete(path(last) + "/subject"), 409, "CONFLICT");
      Refusals.require(
          signedIn.put(path(last) + "/subject", Map.of("subject", "mistyped")), 409, "CONFLICT");
      Refusals.require(
          signedIn.put("/admin/issuer", Map.of("issuer", "another", "subjects", "CLEAR")),
          409,
          "CONFLICT");
      signedIn.put(path(last) + "/subject", subject).expect(200);
    }
  }

  @Test
  void lastTwoTokensCannotBeRevokedAtTheSameTime() {
    for (int run = 0; run < 5; run++) {
      Reply second = issue(other, Map.of());
      RestClient colleague = RestClient.as(second.text("token"));
      colleague.get("/admin/nodes").expect(200);
      List<RestClient> clients = List.of(admin, colleague);
      List<String> own = List.of(token(last, last.tokenId()), token(other, second.text("tokenId")));

      List<Reply> replies = Together.call(2, i -> clients.get(i).delete(own.get(i)));

      assertThat(replies).map(Reply::status).containsExactlyInAnyOrder(204, 409);
      Rows.change("UPDATE access_token SET revoked_at = NULL WHERE token_id = ?", last.tokenId());
      await().until(() -> admin.delete(own.get(1)).status() == 204);
    }
  }

  private void requireRefused(Reply reply) {
    Refusals.require(reply, 409, "CONFLICT");
    assertThat(reply.text("detail")).contains("last administrator");
    admin.get("/admin/nodes").expect(200);
  }

  private Reply issue(TestPrincipal principal, Map<String, String> fields) {
    return admin.post(path(principal) + "/tokens", fields).expect(201);
  }

  private static String token(TestPrincipal principal, String id) {
    return path(principal) + "/tokens/" + id;
  }

  private static String path(TestPrincipal principal) {
    return "/principals/" + principal.id();
  }
}
