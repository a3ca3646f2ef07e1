package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.idempotency.Replays;
import io.restante.test.mailbox.RestDevice;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A caller with only the grants for devices reads no enrolled device's mail, and gains no grant.
 */
@Tag("slow")
class SignUpServiceIT {
  private static final Map<String, ?> TOKEN = Map.of("issueToken", true);

  private final TestDomain domain = TestDomain.newDomain();
  private final TestPrincipal signUp =
      domain.principalWith("device:enrol", "device:bind", "device:erase");
  private final RestDevice ann = RestDevice.named(domain, "ann").as(signUp);
  private final RestMailbox mailbox = domain.mailboxNamed("ann");
  private final Map<String, ?> subject = Map.of("subject", TestDomain.unique("subject"));

  @Test
  void repetitionGivesNeitherTokenNorSubject() {
    TestPrincipal device = ann.enrol();

    requireNoToken(ann.put(TOKEN).expect(200));
    Refusals.require(ann.put(subject), 403, "FORBIDDEN");

    assertThat(ann.get().json().has("subject")).isFalse();
    assertThat(domain.audit("device.bind")).hasSize(1);
    mailbox.as(signUp).pull("").expect(403);
    signUp.client().post("/principals/" + device.id() + "/tokens", "{}").expect(403);
  }

  @Test
  void repetitionNeitherSwitchesOffEncryptionNorTouchesPendingMail() {
    ann.enrol();
    mailbox.submitAll(List.of("m1", "m2"));
    List<JsonNode> pending = mailbox.pullAll(10);
    Map<String, ?> plain = Map.of("mailbox", Map.of("encrypted", false));

    assertThat(ann.put(plain).expect(403).text("detail")).contains("mailbox:manage");
    ann.put(Map.of("mailbox", Map.of("defaultTtlSeconds", 60))).expect(403);

    assertThat(mailbox.pullAll(10)).hasSize(2).isEqualTo(pending);
    ann.as(domain.principalWith("device:enrol", "mailbox:manage")).put(plain).expect(200);
  }

  @Test
  void serviceCannotChangeTheMailboxOfAnEnrolledDevice() {
    Map<String, ?> first = Map.of("mailbox", Map.of("maxPendingCount", 5));
    Map<String, ?> receipts = Map.of("mailbox", Map.of("acknowledgements", "FINALIZED"));
    Map<String, ?> batch =
        Map.of(
            "items",
            List.of(
                Map.of(
                    "name",
                    "ann",
                    "submitTo",
                    List.of("x"),
                    "mailbox",
                    Map.of("retention", "UNTIL_FINALIZED")),
                Map.of("name", "bob", "mailbox", Map.of("acknowledgements", "FINALIZED"))));
    JsonNode enrolled = ann.put(first).expect(201).json();

    assertThat(ann.put(receipts).expect(403).text("detail")).contains("mailbox:manage");
    Reply both = signUp.client().post("/domains/" + domain.domain() + "/devices", batch);

    assertThat(both.json().path("items"))
        .map(item -> item.path("status").asInt())
        .containsExactly(403, 201);
    assertThat(ann.get().json()).isEqualTo(enrolled);
    ann.put(first).expect(200);
    ann.put(Map.of("submitTo", List.of("bob"))).expect(200);
    ann.as(domain.principalWith("device:enrol", "mailbox:manage")).put(receipts).expect(200);
    assertThat(mailbox.get().text("acknowledgements")).isEqualTo("FINALIZED");
  }

  @Test
  void replayHasNoToken() {
    RestClient keyed = signUp.client().withKey("key");
    String devices = "/domains/" + domain.domain() + "/devices";
    Map<String, ?> batch =
        Map.of("items", List.of(Map.of("name", "bob", "issueToken", true), Map.of("nmae", "cy")));
    assertThat(ann.as(keyed).put(TOKEN).expect(201).text()).contains("rst_");
    assertThat(keyed.post(devices, batch).expect(200).text()).contains("rst_");

    for (Reply replay : List.of(ann.as(keyed).put(TOKEN).expect(201), keyed.post(devices, batch))) {
      assertThat(replay.header(Replays.REPLAYED)).hasValue("true");
      requireNoToken(replay);
    }
  }

  @Test
  void receiverRenewsATokenUnlessTheDeviceHasAFurtherGrant() {
    TestPrincipal device = ann.enrol("*");
    RestDevice renewed =
        ann.as(domain.principalWith("device:enrol", "device:bind", "mailbox:receive"));

    mailbox.as(RestClient.as(renewed.put(TOKEN).expect(200).text("token"))).pull("").expect(200);
    mailbox.as(device).pull("").expect(200);
    renewed.put(subject).expect(200);
    assertThat(ann.get().text("subject")).isEqualTo(subject.get("subject"));

    domain.replaceGrants(device, domain.grant("queue:consume", "queues/payments"));
    requireNoToken(renewed.put(TOKEN).expect(200));
    renewed.put(Map.of("subject", TestDomain.unique("other"))).expect(403);
  }

  @Test
  void mailboxPatternsAndSubjectEachNeedTheirGrant() {
    TestPrincipal narrow = domain.principal(domain.grant("device:enrol", "mailboxes/ann"));

    assertThat(ann.as(narrow).put(Map.of("submitTo", List.of("ann*"))).expect(403).text("detail"))
        .contains("device:enrol", "mailboxes/ann*");
    assertThat(ann.as(narrow).put(subject).expect(403).text("detail")).contains("device:bind");
    RestDevice.named(domain, "anna").as(narrow).put(TOKEN).expect(404);
    RestDevice.named(TestDomain.newDomain(), "ann").as(narrow).put(TOKEN).expect(404);
    mailbox.get().expect(404);

    ann.as(ann.as(narrow).enrol("ann")).put(TOKEN).expect(403);
  }

  @Test
  void repetitionRemovesOnlyPatternsThatTheCallerCouldGive() {
    TestPrincipal device = ann.enrol("ann", "support");
    mailbox.as(device).submit("before").expect(201);
    TestPrincipal narrow = domain.principal(domain.grant("device:enrol", "mailboxes/a*"));

    JsonNode changed = ann.as(narrow).put(Map.of("submitTo", List.of("al"))).expect(200).json();

    assertThat(changed.path("submitTo")).map(JsonNode::asText).containsExactly("al", "support");
    assertThat(changed.path("warnings")).hasSize(1);
    mailbox.as(device).submit("after").expect(403);
    assertThat(device.client().get("/whoami").json().path("policyEpoch").asInt()).isEqualTo(2);
  }

  @Test
  void existingMailboxIsNotTakenOver() {
    mailbox.put(Map.of()).expect(201);

    Refusals.require(ann.put(TOKEN), 409, "CONFLICT");
    ann.get().expect(404);
  }

  @Test
  void existingPrincipalIsNotTakenOver() {
    Map<String, ?> principal =
        Map.of("name", "device:" + domain.domain() + ":ann", "kind", "DEVICE");
    domain.admin().post("/principals", principal).expect(201);

    Refusals.require(ann.put(TOKEN), 409, "CONFLICT");
    mailbox.get().expect(404);
  }

  @Test
  void disabledDeviceStaysDisabled() {
    domain.admin().delete("/principals/" + ann.enrol().id()).expect(204);

    Refusals.require(ann.as(domain.admin()).put(TOKEN), 409, "CONFLICT");
    assertThat(ann.get().json().has("disabledAt")).isTrue();
  }

  @Test
  void mailboxThatWasCreatedAgainIsNotThatOfTheDevice() {
    ann.enrol();
    mailbox.delete(false).expect(204);
    Refusals.require(ann.put(TOKEN), 409, "CONFLICT");
    Refusals.require(domain.admin().delete("/domains/" + domain.domain()), 409, "CONFLICT");

    mailbox.put(Map.of()).expect(201);

    Refusals.require(ann.put(TOKEN), 409, "CONFLICT");
    assertThat(ann.get().expect(200).json().has("mailbox")).isFalse();
  }

  private static void requireNoToken(Reply reply) {
    assertThat(reply.text()).doesNotContain("rst_");
    assertThat(reply.json().findPath("warnings")).hasSize(1);
  }
}
