package io.restante.test.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The webhook that serves all mailboxes of a domain. */
class DomainWebhookIT extends WakeUpCase {
  private final RestMailbox mailbox = domain.mailbox();

  @Test
  void oneSecretSignsTheCallsForOldAndNewMailboxesUntilTheRemoval() {
    register(domainWebhook, DELAY).expect(201);
    String secret = register(domainWebhook, 0).expect(200).text("secret");
    RestMailbox later = domain.mailbox();

    mailbox.submit("m1").expect(201);
    later.submit("m1").expect(201);

    awaitEvents(OPEN, 0);
    assertThat(gateway.calls())
        .allMatch(call -> call.isSignedWith(secret))
        .map(WebhookReceiver.Call::body)
        .containsExactlyInAnyOrder(callFor(mailbox.name()), callFor(later.name()));
    assertThat(domain.admin().get(domainWebhook).expect(200).text())
        .contains("succeededAt")
        .doesNotContain(secret);
    domain.admin().delete(domainWebhook).expect(204);
    mailbox.submit("m2").expect(201);
    assertThat(events("TRUE")).isEqualTo(2);
  }

  @Test
  @Tag("slow")
  void onlyAnAdministratorOfTheWholeDomainSeesIt() {
    register(domainWebhook, 0).expect(201);

    for (TestPrincipal other :
        List.of(domain.receiver(), domain.principal(domain.grant("admin", "mailboxes/*")))) {
      other.client().get(domainWebhook).expect(404);
      other.client().put(domainWebhook, Map.of("url", gateway.url("/other"))).expect(404);
      other.client().delete(domainWebhook).expect(404);
      other.client().get(mailbox.path() + "/webhook").expect(404);
    }
    domain.principalWith("mailbox:receive").client().get(domainWebhook).expect(403);
    assertThat(domain.principalWith("admin").client().get(domainWebhook).text("url"))
        .isEqualTo(gateway.url("/in"));
  }

  @Test
  @Tag("slow")
  void ownWebhookOfAMailboxTakesItsPlace() {
    register(domainWebhook, DELAY).expect(201);
    gateway.register(mailbox, "/own");
    mailbox.submit("m1").expect(201);
    awaitEvents(OPEN, 0);

    domain.admin().delete(mailbox.path() + "/webhook").expect(204);
    mailbox.submit("m2").expect(201);
    passDelay();

    assertThat(gateway.calls()).map(WebhookReceiver.Call::path).containsExactly("/own", "/in");
  }

  @Test
  @Tag("slow")
  void grantOfItsCreatorCountsAtTheTimeOfTheCall() {
    TestPrincipal creator = domain.principalWith("admin");
    creator
        .client()
        .put(domainWebhook, Map.of("url", gateway.url("/in"), "delaySeconds", DELAY))
        .expect(201);
    mailbox.submit("m1").expect(201);

    domain.replaceGrants(creator, domain.grant("mailbox:receive", "*"));
    passDelay();

    assertThat(gateway.calls()).isEmpty();
    assertThat(domain.admin().get(domainWebhook).text("lastError")).isEqualTo("NOT_PERMITTED");
  }

  @Test
  @Tag("slow")
  void disabledDeviceIsNotWokenButAnotherReceiverOfItsMailboxIs() {
    register(domainWebhook, 0).expect(201);
    String id = enrol("phone");
    RestMailbox phone = domain.mailboxNamed("phone");
    phone.submit("m1").expect(201);
    awaitEvents("o.state = 'DONE'", 1);

    domain.admin().delete("/principals/" + id).expect(204);
    phone.submit("m2").expect(201);
    awaitEvents(OPEN, 0);
    gateway.register(phone, "/own");
    phone.submit("m3").expect(201);
    awaitEvents(OPEN, 0);

    assertThat(gateway.calls()).map(WebhookReceiver.Call::path).containsExactly("/in", "/own");
    assertThat(domain.admin().get(domainWebhook).json().has("lastError")).isFalse();
  }

  @Test
  @Tag("slow")
  void noWebhookIsCalledAfterAnErasureHasBegun() {
    register(domainWebhook, DELAY).expect(201);
    enrol("phone");
    enrol("tablet");
    gateway.register(domain.mailboxNamed("tablet"), "/own");
    domain.mailboxNamed("phone").submit("m1").expect(201);

    Timers.without(
        "erase principals",
        () -> {
          domain.admin().delete(domainPath + "/devices/phone").expect(202);
          domain.admin().delete(domainPath + "/devices/tablet").expect(202);
          domain.mailboxNamed("tablet").submit("m1").expect(201);
          passDelay();
          assertThat(events("o.state = 'DONE'")).isEqualTo(2);
        });

    assertThat(gateway.calls()).isEmpty();
  }

  @Test
  @Tag("slow")
  void busyGatewayCostsNoAttemptAndKeepsOneEventForAMailbox() {
    gateway.answering(503);
    register(domainWebhook, 0).expect(201);

    for (int i = 1; i <= 3; i++) {
      mailbox.submit("m" + i).expect(201);
      awaitEvents(OPEN + " AND o.last_error IS NULL", 0);
    }

    awaitEvents(OPEN, 1);
    awaitEvents(OPEN + " AND o.attempts = 0 AND o.last_error = 'HTTP_503'", 1);
    gateway.answering(204);
    passDelay();
    assertThat(domain.admin().get(domainWebhook).json().has("succeededAt")).isTrue();
  }

  @Test
  @Tag("slow")
  void refusalForOneDeviceHoldsBackNoOther() {
    gateway.answering(
        call -> {
          call.getResponseHeaders().set("Retry-After", "250");
          call.sendResponseHeaders(410, -1);
        });
    register(domainWebhook, 0).expect(201);
    mailbox.submit("m1").expect(201);
    awaitEvents("o.last_error = 'HTTP_410' AND o.attempts = 1", 1);
    gateway.answering(204);

    RestMailbox other = domain.mailbox();
    other.submit("m1").expect(201);

    assertThat(gateway.awaitCalls("/in", 2).get(1).body()).isEqualTo(callFor(other.name()));
    await()
        .atMost(LIMIT)
        .until(() -> !domain.admin().get(domainWebhook).json().has("failingSince"));
    passDelay();
  }

  @Test
  @Tag("slow")
  void submitsAndFurtherResultsNeedNoLockOnItsRow() throws SQLException {
    register(domainWebhook, 0).expect(201);
    long id = Rows.count("SELECT id FROM domain WHERE name = ?", domain.domain());
    Rows.change(
        "UPDATE domain_webhook SET succeeded_at = created_at + INTERVAL 1 HOUR,"
            + " failed_at = succeeded_at WHERE domain_id = ?",
        id);
    gateway.answering(
        call -> call.sendResponseHeaders(gateway.calls().size() == 1 ? 500 : 204, -1));

    try (Connection holder = TestServer.openDatabase();
        Statement statement = holder.createStatement()) {
      holder.setAutoCommit(false);
      statement.execute("SELECT 1 FROM domain_webhook WHERE domain_id = " + id + " FOR UPDATE");
      mailbox.submit("m1").expect(201);

      awaitEvents("o.state = 'DONE'", 1);
    }
    assertThat(gateway.calls()).hasSize(2);
  }

  @Test
  @Tag("slow")
  void deletionOfTheDomainDeletesIt() {
    register(domainWebhook, 0).expect(201);
    long id = Rows.count("SELECT id FROM domain WHERE name = ?", domain.domain());

    domain.admin().delete(mailbox.path()).expect(204);
    domain.admin().delete(domainPath).expect(204);

    assertThat(Rows.count("SELECT COUNT(*) FROM domain_webhook WHERE domain_id = ?", id)).isZero();
    Refusals.require(register(domainWebhook, 0), 404, "NOT_FOUND");
  }

  /** Returns the id of the device's principal. */
  private String enrol(String name) {
    return domain
        .admin()
        .put(domainPath + "/devices/" + name, Map.of())
        .expect(201)
        .text("principalId");
  }
}
