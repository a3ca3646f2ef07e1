package io.restante.test.access;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.mailbox.RestDevice;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.start.Timers;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Release 7 has deleted the mailboxes of devices, and kept their grants. */
@OnFaultServer
class DevicesWithoutMailboxIT {
  private final OwnServer own = FaultServer.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));

  @Test
  void onePassEndsTheirGrants() {
    TestPrincipal old = enrol("old");
    TestPrincipal present = enrol("present");
    TestPrincipal grantedAgain = enrol("again");
    deleteOnlyTheMailbox("old");
    domain.mailboxNamed("again").delete(false).expect(204);
    RestMailbox ofAnother = create("old");
    RestMailbox again = create("again");
    domain.replaceGrants(grantedAgain, domain.grant("mailbox:receive", again.resource()));

    own.executeBesideTheNodes("REPLACE INTO leftover_grant_scan VALUES (1, 0)");
    awaitEndOfThePass();

    ofAnother.as(old).pull("").expect(404);
    domain.mailboxNamed("present").as(present).pull("").expect(200);
    again.as(grantedAgain).pull("").expect(200);
    assertThat(domain.audit("principal.grants").toString())
        .contains(old.id(), "removed mailbox:receive=mailboxes/old");
  }

  @Test
  void startAfterThePassReadsNoDeviceAgain() {
    awaitEndOfThePass();
    TestPrincipal unread = enrol("unread");
    deleteOnlyTheMailbox("unread");

    own.node(0).stop();
    own.startMissing();
    awaitEndOfThePass();

    create("unread").as(unread).pull("").expect(200);
  }

  private void awaitEndOfThePass() {
    patiently()
        .until(
            () -> {
              Timers.trigger(own.management(0), "end the grants of devices without a mailbox");
              return own.queryNumber("SELECT COUNT(*) FROM leftover_grant_scan") == 0;
            });
  }

  private void deleteOnlyTheMailbox(String name) {
    own.executeBesideTheNodes(
        "DELETE m FROM mailbox m JOIN domain d ON d.id = m.domain_id WHERE d.name = '%s' AND m.name = '%s'"
            .formatted(domain.domain(), name));
  }

  private TestPrincipal enrol(String name) {
    return RestDevice.named(domain, name).enrol("*");
  }

  private RestMailbox create(String name) {
    RestMailbox mailbox = domain.mailboxNamed(name);
    mailbox.put(Map.of()).expect(201);
    return mailbox;
  }
}
