package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestDevice;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The grants of an enrolment end with its mailbox, and those of a domain end with the domain. */
class EndedGrantsIT {
  private static final Duration CACHE_TIME = Duration.ofSeconds(2);

  private final TestDomain domain = TestDomain.newDomain();
  private final RestClient admin = domain.admin();
  private final String path = "/domains/" + domain.domain();
  private final RestDevice ann = RestDevice.named(domain, "ann");
  private final RestMailbox mailbox = domain.mailboxNamed("ann");

  @Test
  @Tag("slow")
  void oldDeviceGetsNoMailOfTheNextMailboxWithItsName() {
    TestPrincipal device = ann.enrol("*");
    mailbox.as(device).pull("").expect(200);

    long began = System.nanoTime();
    mailbox.delete(false).expect(204);
    mailbox.put(Map.of()).expect(201);
    Duration untilCreation = Duration.ofNanos(System.nanoTime() - began);
    mailbox.submit("new").expect(201);

    mailbox.as(device).pull("").expect(404);
    mailbox.as(device).submit("own").expect(404);
    assertThat(untilCreation).as("for the caches of other nodes").isGreaterThan(CACHE_TIME);
  }

  @Test
  void deletionOfAMailboxEndsOnlyTheGrantsOfItsEnrolmentAndListsTheOthers() {
    TestPrincipal device = ann.enrol();
    domain.replaceGrants(
        device,
        domain.grant("mailbox:receive", "mailboxes/ann"),
        domain.grant("mailbox:submit", "mailboxes/b*"),
        domain.grant("queue:enqueue", "queues/reports"));
    TestPrincipal named = domain.principal(domain.grant("mailbox:receive", "mailboxes/ann"));
    domain.receiver();

    mailbox.as(domain.principalWith("mailbox:manage")).delete(false).expect(204);

    assertThat(policy(device).findValuesAsText("capability")).containsExactly("queue:enqueue");
    assertThat(policy(device).path("policyEpoch").asInt()).isEqualTo(3);
    assertThat(policy(named).path("grants")).hasSize(1);
    assertThat(changes("principal.grants"))
        .containsExactlyInAnyOrder(
            "removed mailbox:receive=mailboxes/ann", "removed mailbox:submit=mailboxes/b*");
    assertThat(changes("mailbox.delete"))
        .containsExactly("kept mailbox:receive=mailboxes/ann of principals/" + named.id());
  }

  @Test
  void refusedDeletionsEndNoGrant() {
    TestPrincipal device = ann.enrol("*");
    JsonNode before = policy(device);
    mailbox.submit("m").expect(201);

    mailbox.delete(false).expect(409);
    admin.withKey(TestDomain.unique("key")).delete(mailbox.path()).expect(409);
    admin.delete(path).expect(409);

    assertThat(policy(device)).isEqualTo(before);
  }

  @Test
  @Tag("slow")
  void oldTenantGetsNothingOfTheNextDomainWithItsName() {
    TestDomain.Grant elsewhere = TestDomain.newDomain().grant("queue:consume", "*");
    TestDomain.Grant everywhere = new TestDomain.Grant("*", "queue:enqueue", "queues/reports");
    TestPrincipal tenant = domain.principal(domain.grant("admin", "*"), elsewhere, everywhere);
    tenant.client().get(path + "/queues").expect(200);

    long began = System.nanoTime();
    admin.delete(path).expect(204);
    admin.put(path, Map.of()).expect(201);
    Duration untilCreation = Duration.ofNanos(System.nanoTime() - began);

    domain.mailbox().as(tenant).pull("").expect(404);
    assertThat(policy(tenant).findValuesAsText("domain"))
        .containsExactlyInAnyOrder(elsewhere.domain(), "*");
    assertThat(changes("principal.grants")).containsExactly("removed admin=*");
    assertThat(untilCreation).as("for the caches of other nodes").isGreaterThan(CACHE_TIME);
  }

  @Test
  void forwardEndsWithTheDomainOfItsTarget() {
    TestDomain sender = TestDomain.newDomain();
    String forward = RestQueue.in(sender, Map.of()).path() + "/forward";
    RestQueue target = RestQueue.in(domain, Map.of());
    admin.put(forward, Map.of("domain", target.domain(), "queue", target.name())).expect(201);
    target.delete(false).expect(204);

    admin.delete(path).expect(204);

    admin.get(forward).expect(404);
    assertThat(sender.audit("forward.delete")).hasSize(1);
  }

  private JsonNode policy(TestPrincipal principal) {
    return admin.get("/principals/" + principal.id() + "/grants").expect(200).json();
  }

  /** Returns the changes in the newest audit record of an action. */
  private List<String> changes(String action) {
    JsonNode changes = domain.audit(action).path(0).path("changes");
    return changes.valueStream().map(JsonNode::asText).toList();
  }
}
