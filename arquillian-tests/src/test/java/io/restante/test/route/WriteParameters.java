package io.restante.test.route;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.inbox.InboxRows;
import io.restante.test.mailbox.RestDevice;
import io.restante.test.mailbox.RestMailbox;
import java.util.HashMap;
import java.util.Map;

/** The resources in which the request of a write route succeeds. */
public final class WriteParameters {

  private WriteParameters() {}

  /** Returns the parameters of a request that succeeds for this administrator. */
  public static Map<String, String> create(Route route, TestDomain fixture, RestClient caller) {
    RestMailbox mailbox = MailboxCalls.mailboxFor(route, fixture);
    TestPrincipal principal = fixture.sender();
    Map<String, String> parameters =
        new HashMap<>(
            Map.of(
                "domain", fixture.domain(),
                "mailbox", mailbox.name(),
                "principal", principal.id(),
                "token", principal.tokenId(),
                "epoch", "2",
                "sender", fixture.admin().get("/whoami").text("principalId"),
                "messageId",
                    route.template().endsWith("/principals") ? TestDomain.unique("n") : "mail"));
    if (route.template().contains("queue") || route.template().endsWith("}/messages")) {
      parameters.putAll(QueueCalls.queueFor(route, fixture));
    }
    if (route.template().contains("{topic}") || route.template().endsWith("{domain}/events")) {
      parameters.putAll(TopicCalls.topicFor(route, fixture));
    }
    if (route.template().contains("{device}")
        || route.template().equals(MailboxCalls.DEVICE_ERASURES)) {
      parameters.put("device", TestDomain.unique("phone"));
      RestDevice.named(fixture, parameters.get("device")).enrol();
    }
    if (route.template().contains("{collection}")) {
      parameters.put("collection", RecordCalls.collectionFor(route, fixture).name());
    }
    if (route.template().endsWith("{scope}/messages/{messageId}")) {
      String scope = TestDomain.unique("scope");
      new InboxRows(fixture.domain(), scope).dead("mail", 1);
      parameters.put("scope", scope);
    }
    if (route.template().equals(MailboxCalls.DOMAIN_WEBHOOK)) {
      parameters.put("domain", MailboxCalls.domainWithWebhook(fixture));
    }
    if (ScheduleCalls.covers(route)) {
      parameters.putAll(ScheduleCalls.create(fixture));
    }
    parameters.putAll(AdministrationCalls.endedBy(route));
    return AdministrationCalls.parameters(fixture, caller, parameters);
  }
}
