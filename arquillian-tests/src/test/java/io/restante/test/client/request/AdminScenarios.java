package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.AdminRequests;
import io.restante.client.request.DeviceRequests;
import io.restante.client.request.Enrolment;
import io.restante.client.request.InboxRequests;
import io.restante.client.request.PrincipalRequests;
import io.restante.mailbox.MailboxAddress;
import io.restante.test.access.IdentityProvider;
import io.restante.test.decision.StuckCommit;
import io.restante.test.fixture.AmqpClient;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.outbox.DeadEvent;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Calls each route of administrators, for {@link EveryRouteIT}. */
record AdminScenarios(RestanteClient client, TestDomain fixture) {
  Stream<Executable> all() {
    return Stream.of(
        this::principals,
        this::inspect,
        this::maintain,
        this::moveFromArtemis,
        this::closeConnection,
        this::pause,
        this::changeRetention,
        this::inbox,
        this::devices);
  }

  private void principals() {
    PrincipalRequests principals = client.principals();
    String name = TestDomain.unique("client");
    String id =
        principals.create(JsonObject.of("name", name).with("kind", "DEVICE")).text("principalId");
    assertThat(principals.list())
        .extracting(each -> each.text("principalId"))
        .contains(id, principals.whoami().text("principalId"));
    List<JsonObject> grants =
        List.of(
            JsonObject.of("domain", fixture.domain())
                .with("capability", "queue:enqueue")
                .with("resource", "queues/*"));
    principals.putGrants(id, 1, grants);
    assertThat(principals.grants(id).objects("grants")).isEqualTo(grants);
    assertThat(principals.dependents(id).objects("dependents")).isEmpty();
    assertThat(client.overview().dependents(fixture.domain(), "queues/none").flag("complete"))
        .isTrue();
    assertThat(principals.putSubject(id, name).text("subject")).isEqualTo(name);
    assertThat(principals.findBySubject(name).orElseThrow().text("principalId")).isEqualTo(id);
    principals.deleteSubject(id);
    assertThat(principals.findBySubject(name)).isEmpty();
    principals.revokeToken(id, principals.issueToken(id, JsonObject.EMPTY).text("tokenId"));
    assertThat(principals.tokens(id).get(0).instant("revokedAt")).isNotNull();
    principals.disable(id);
    assertThat(principals.find(id).orElseThrow().instant("disabledAt")).isNotNull();
    principals.erase(id);
    assertThat(principals.find(id).filter(found -> !found.has("erasingSince"))).isEmpty();
  }

  private void devices() {
    DeviceRequests devices = client.devices();
    MailboxAddress phone = new MailboxAddress(fixture.domain(), "phone");
    assertThat(devices.enrol(Enrolment.of(phone)).created()).isTrue();
    assertThat(devices.enrol(List.of(Enrolment.of(phone))).get(0).orThrow().created()).isFalse();
    assertThat(devices.find(phone).orElseThrow().mailbox().address()).isEqualTo(phone);
    assertThat(devices.list(fixture.domain()))
        .extracting(each -> each.text("name"))
        .containsExactly("phone");
    MailboxAddress absent = new MailboxAddress(fixture.domain(), "absent");
    assertThat(devices.erase(List.of(absent, phone))).containsExactly(phone);
    devices.erase(phone);
    assertThat(devices.find(phone).filter(found -> found.erasingSince() == null)).isEmpty();
  }

  private void inspect() {
    AdminRequests admin = client.admin();
    assertThat(admin.live().text("status")).isEqualTo("UP");
    assertThat(admin.ready().objects("checks")).isNotEmpty();
    assertThat(admin.domains()).contains(admin.putDomain(fixture.domain()));
    admin.deleteDomain(TestDomain.newDomain().domain());
    assertThat(admin.audit().pageSize(1).page().items()).hasSize(1);
    admin.finishCommit(StuckCommit.store());
    admin.abortCommit(StuckCommit.store());
    admin.probeAndFinishCommit(StuckCommit.store());
    admin.probeAndAbortCommit(StuckCommit.store());
    assertThat(admin.commits().objects("commits")).isEmpty();
    admin.completeUpgrade();
    admin.acceptIssuer(IdentityProvider.ISSUER, true);
    assertThat(admin.encryption().objects("keys")).isNotEmpty();
    assertThat(admin.outbox().names()).contains("counts");
  }

  private void moveFromArtemis() {
    AdminRequests admin = client.admin();
    JsonObject move =
        JsonObject.of("brokerId", admin.artemisQueues().objects("items").get(0).text("brokerId"))
            .with("queue", "jms.queue.ExpiryQueue")
            .with("dryRun", true);
    assertThat(admin.moveFromArtemis(move).text("target"))
        .isEqualTo("/domains/main/queues/ExpiryQueue");
  }

  private void maintain() {
    AdminRequests admin = client.admin();
    JsonObject domain = JsonObject.of("domain", fixture.domain());
    admin.repair(domain.with("mailbox", fixture.mailbox().name()));
    assertThat(admin.check(domain).number("checked")).isPositive();
    admin.retryOutboxEvent(DeadEvent.store());
    admin.prune(Duration.ofDays(365));
    assertThat(admin.prune(Duration.ofDays(366))).isZero();
    assertThatThrownBy(() -> admin.prune(Duration.ofSeconds(-1)))
        .hasMessageContainingAll("VALIDATION_FAILED", "maxAgeSeconds");
    // A valid request would change every resource of the shared server.
    assertThatThrownBy(() -> admin.restored(JsonObject.of("skip", -1)))
        .hasMessageContainingAll("VALIDATION_FAILED", "skip");
  }

  private void closeConnection() {
    AdminRequests admin = client.admin();
    assertThat(admin.beans().text("node")).isEqualTo("node1");
    try (AmqpClient amqp = new AmqpClient(TestServer.adminToken())) {
      assertThat(admin.amqpConnections().objects("connections"))
          .extracting(connection -> connection.text("connectionId"))
          .contains(amqp.id());
      admin.closeAmqpConnection(amqp.id());
      assertThat(amqp.listed()).isEmpty();
    }
  }

  private void pause() {
    AdminRequests admin = client.admin();
    try {
      admin.pauseDispatch();
      assertThat(admin.dispatch().text("state")).isEqualTo("PAUSED");
    } finally {
      admin.resumeDispatch();
    }
  }

  private void changeRetention() {
    AdminRequests admin = client.admin();
    JsonObject preview =
        admin.previewRetentionChange(fixture.domain(), "none.*", Duration.ofHours(1));
    String id = preview.text("id");
    admin.applyRetentionChange(id, preview.text("confirmationToken"));
    assertThat(admin.findRetentionChange(id).orElseThrow().instant("appliedAt")).isNotNull();
    assertThat(admin.retentionChanges()).extracting(change -> change.text("id")).contains(id);
  }

  private void inbox() {
    InboxRequests inbox = client.inbox();
    assertThat(inbox.find(fixture.domain(), "s", "m1")).isEmpty();
    assertThat(inbox.open(fixture.domain(), "s").page().json().names()).contains("messages");
    assertThat(inbox.dead(fixture.domain(), "s")).isEmpty();
    assertThat(inbox.retryDead(fixture.domain(), "s", List.of("m1"))).isEmpty();
    assertThat(inbox.purgeDead(fixture.domain(), "s", List.of("m1"))).isEmpty();
    assertThat(
            inbox
                .purge(fixture.domain(), "s", JsonObject.of("completedMaxAgeSeconds", 604_800))
                .number("completed"))
        .isZero();
  }
}
