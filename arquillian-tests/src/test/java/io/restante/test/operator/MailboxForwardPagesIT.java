package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestPrincipal;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An operator forwards a mailbox to a queue, and sees who has sent a message. */
class MailboxForwardPagesIT extends BrowserCase {

  @Test
  void forwardIsSetRepairedAndDeleted() {
    queue("full", Map.of("maxStoredMessages", 1)).enqueue("m0").expect(201);
    RestQueue roomy = queue("roomy", Map.of());
    TestPrincipal sender = domain.sender();
    String name = domain.admin().get("/principals/" + sender.id()).text("name");
    office().as(sender).submit("report").expect(201);

    open("mailboxes/office")
        .begin(tab.head(), "Set forward")
        .fill("Target queue", "full")
        .says("it sends as you")
        .inspect("set-mailbox-forward");
    tab.confirm("Set forward");
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> domain.admin().get(api("mailboxes/office/forward")).json().has("failing"));

    tab.show(at("mailboxes"), "office").follow("Forwards to queues");
    tab.shows("The target is full.").inspect("mailbox-forwards");
    tab.requireReflow();
    tab.follow("office");
    tab.shows("The forward to queues/full fails").inspect("mailbox-with-forward");
    tab.begin(tab.main(), "Edit forward").fill("Target queue", "roomy").confirm("Save");
    await().atMost(Duration.ofSeconds(30)).until(() -> roomy.counter("storedMessages") == 1);

    String id =
        domain.admin().get(api("queues/roomy/messages")).json().findValue("messageId").asText();
    tab.show(at("queues/roomy/messages/" + id), "Headers and payload");
    Tab.button(tab.main(), "Show").click();
    tab.shows("Verified sender").inspect("verified-sender");
    assertThat(tab.main().locator(".content .facts")).containsText(name);
    assertThat(tab.main()).not().containsText("Verified device");

    tab.show(at("mailbox-forwards"), "roomy")
        .begin(tab.row("office"), "Delete forward")
        .confirm("Delete forward")
        .shows("No mailbox that you may see has a forward.");
  }

  @Test
  void onlyAnAdministratorCanChooseDeviceNames() {
    queue("reports", Map.of());
    office();
    TestPrincipal operator =
        domain.principalWith("mailbox:manage", "mailbox:receive", "queue:enqueue");

    tab.signIn(operator.token(), at("mailboxes/office"))
        .begin(tab.head(), "Set forward")
        .fill("Target queue", "reports");
    Tab.field(tab.dialog(), "Device names").check();
    tab.says("Device names need the grant admin on mailboxes/office.");
    assertThat(tab.submitButton()).isDisabled();
    Tab.field(tab.dialog(), "Device names").uncheck();
    tab.confirm("Set forward").shows("Forward to queues/reports");

    assertThat(domain.admin().get(api("mailboxes/office/forward")).text("runsAs"))
        .isEqualTo(operator.id());
    tab.begin(tab.main(), "Delete forward").confirm("Delete forward");
  }

  private RestMailbox office() {
    RestMailbox mailbox = domain.mailboxNamed("office");
    mailbox.put(Map.of("retention", "UNTIL_FINALIZED")).expect(201);
    return mailbox;
  }
}
