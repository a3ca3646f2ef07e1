package io.restante.test.route;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.inbox.InboxRows;
import io.restante.test.mailbox.RestDevice;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The resources in which the request of a write route succeeds. */
public final class WriteParameters {

  private WriteParameters() {}

  /**
   * Returns the parameters of a request that succeeds for this administrator. They also serve other
   * bodies than that of {@link ApiCalls}, and the lists of administrators are not empty.
   */
  public static Map<String, String> create(Route route, TestDomain fixture, RestClient caller) {
    return AdministrationCalls.parameters(fixture, caller, resources(route, fixture, _ -> true));
  }

  /** Creates only the resources that the request of {@link ApiCalls} names, which is faster. */
  public static Map<String, String> needed(Route route, TestDomain fixture, RestClient caller) {
    return AdministrationCalls.parametersFor(
        route, fixture, caller, resources(route, fixture, name -> ApiCalls.needs(route, name)));
  }

  private static Map<String, String> resources(
      Route route, TestDomain fixture, Predicate<String> isWanted) {
    Map<String, String> parameters = new HashMap<>();
    parameters.put("domain", fixture.domain());
    parameters.put(
        "messageId", route.template().endsWith("/principals") ? TestDomain.unique("n") : "mail");
    parameters.put("sender", fixture.admin().get("/whoami").text("principalId"));
    if (isWanted.test("mailbox")) {
      parameters.put("mailbox", MailboxCalls.mailboxFor(route, fixture).name());
    }
    if (isWanted.test("principal")) {
      TestPrincipal principal = fixture.sender();
      parameters.putAll(
          Map.of("principal", principal.id(), "token", principal.tokenId(), "epoch", "2"));
    }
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
    return parameters;
  }
}
