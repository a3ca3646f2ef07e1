package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestDevice;
import io.restante.test.webhook.WebhookReceiver;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The console names the settings that an action breaks, and those that cannot work. */
class DependentsIT extends BrowserCase {
  @AutoClose final WebhookReceiver endpoint = WebhookReceiver.start();

  @Test
  void deletionOfAQueueNamesItsSendersAndTheGrantsThatStay() {
    createSendersToFailed(domain.admin());
    TestPrincipal reader = domain.principal(domain.grant("queue:consume", "queues/failed"));

    open("queues/failed")
        .begin(tab.head(), "Delete")
        .says("The dead-letter route of queues/orders")
        .says("The dead-letter route of topics/prices/groups/shop")
        .says("The forward of queues/old")
        .says("The scheduled sends of schedules/nightly")
        .says("queue:consume of " + nameOf(reader))
        .inspect("truth-delete");

    tab.confirm("Close").show(at("queues/old"), "Forward to");
    tab.begin(tab.head(), "Delete").says("Deletes old");
    assertThat(tab.dialog().locator("li")).hasCount(0);
  }

  @Test
  void operatorGetsNoNameOfASettingOrAGrantThatItMayNotSee() {
    createSendersToFailed(domain.admin());
    TestPrincipal operator =
        domain.principal(
            domain.grant("queue:manage", "queues/failed"),
            domain.grant("queue:inspect", "queues/orders"));

    String answer =
        operator.client().get(api("dependents?resource=queues/failed")).expect(200).text();

    assertThat(answer)
        .contains("queues/orders", "FORWARD", "SCHEDULE")
        .doesNotContain("queues/old", "nightly", "prices", "grants");
    operator.client().get(api("dependents?resource=queues/orders")).expect(403);
    operator.client().get(api("dependents?resource=queues/old")).expect(404);
    operator.client().get(api("dependents?resource=failed")).expect(400);
  }

  @Test
  void deletionOfAMailboxDoesNotNameTheGrantsThatEndWithIt() {
    RestDevice.named(domain, "alice").enrol("alice");
    RestDevice.named(domain, "bob").enrol("alice");

    open("mailboxes/alice").begin(tab.head(), "Delete").says("These grants stay");

    assertThat(tab.dialog().locator("li"))
        .hasText(new String[] {"mailbox:submit of device:" + domain.domain() + ":bob"});
  }

  @Test
  void disablingNamesTheSettingsThatRunAsThePrincipal() {
    TestPrincipal owner = domain.principal(domain.grant("admin", "*"));
    createSendersToFailed(owner.client());
    domain.mailboxNamed("bob").put(Map.of()).expect(201);
    queue("pushed", Map.of());
    Map<String, String> target = Map.of("url", endpoint.url("/"));
    owner.client().put(api("queues/pushed/push"), target).expect(201);
    owner.client().put(api("mailboxes/bob/webhook"), target).expect(201);
    owner.client().put(api("webhook"), target).expect(201);
    try {
      open("principals/" + owner.id())
          .begin(tab.head(), "Disable for good")
          .says("The dead-letter route of queues/orders")
          .says("The forward of queues/old")
          .says("The scheduled sends of schedules/nightly")
          .says("The push of queues/pushed")
          .says("The webhook of mailboxes/bob")
          .says("The webhook of all mailboxes")
          .inspect("truth-disable");
      tab.confirm("Close").begin(tab.head(), "Erase").says("The forward of queues/old");
    } finally {
      domain.admin().delete(api("queues/pushed/push")).expect(204);
      domain.admin().delete(api("mailboxes/bob/webhook")).expect(204);
      domain.admin().delete(api("webhook")).expect(204);
    }
  }

  @Test
  void loopOfForwardsGetsAWarning() {
    for (String name : new String[] {"a", "b", "c", "feeder"}) {
      queue(name, Map.of());
    }
    forward(domain.admin(), "a", "b");
    forward(domain.admin(), "feeder", "a");
    assertThat(forward(domain.admin(), "b", "c")).doesNotContain("warnings");
    assertThat(forward(domain.admin(), "c", "a")).contains("a loop of 3 forwards");

    open("forwards").shows("a loop of 3 forwards").inspect("truth-forward-loop");

    assertThat(tab.main().locator("tbody .notice")).hasCount(3);
    assertThat(tab.row("feeder")).not().containsText("loop");
    tab.show(at("queues/a"), "a loop of 3 forwards");
  }

  @Test
  void grantInAMisspeltDomainGetsAWarning() {
    String misspelt = TestDomain.unique("shpo");
    TestPrincipal principal =
        domain.principal(
            new TestDomain.Grant(misspelt, "queue:enqueue", "queues/orders"),
            new TestDomain.Grant("*", "queue:enqueue", "queues/" + misspelt),
            domain.grant("queue:enqueue", "queues/orders"));

    open("principals/" + principal.id())
        .shows("The domain " + misspelt + " does not exist")
        .inspect("truth-grant-domain");

    assertThat(tab.main().locator(".notice")).hasCount(1);
  }

  private void createSendersToFailed(RestClient owner) {
    queue("failed", Map.of());
    queue("old", Map.of());
    Map<String, String> route = Map.of("deadLetterQueue", "failed");
    owner.put(api("queues/orders"), route).expect(201);
    owner.put(api("topics/prices"), Map.of()).expect(201);
    owner.put(api("topics/prices/groups/shop"), route).expect(201);
    forward(owner, "old", "failed");
    Map<String, ?> send = Map.of("queue", "failed", "payload", 1);
    owner
        .put(api("schedules/nightly"), Map.of("at", "2100-01-01T00:00:00Z", "send", send))
        .expect(201);
  }

  private String forward(RestClient owner, String source, String target) {
    Map<String, String> body = Map.of("domain", domain.domain(), "queue", target);
    return owner.put(api("queues/" + source + "/forward"), body).expect(201).text();
  }

  private String nameOf(TestPrincipal principal) {
    return domain.admin().get("/principals/" + principal.id()).text("name");
  }
}
