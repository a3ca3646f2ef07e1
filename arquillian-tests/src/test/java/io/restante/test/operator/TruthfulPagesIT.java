package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.jms.Example;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A page shows the present state, and shows it exactly. */
class TruthfulPagesIT extends BrowserCase {
  @Test
  void settingsAreExact() {
    int ttl = 71 * 3_600;
    queue(
        "orders",
        Map.of("defaultTtlSeconds", ttl, "retryBaseMillis", 1_900, "payloadLimitBytes", 10_000));

    open("queues/orders").shows("Oldest ready").inspect("truth-settings");

    assertThat(fact("Time to live")).hasText("71 h");
    assertThat(fact("First retry after")).hasText("1,900 ms");
    assertThat(fact("Longest retry delay")).hasText("5 min");
    assertThat(fact("Largest payload")).hasText("10000 B");
    domain.mailbox(Map.of("defaultTtlSeconds", ttl));
    tab.show(at("mailboxes"), "71 h");
  }

  @Test
  void openRecordFollowsItsRevision() {
    RestCollection collection = RestCollection.in(domain, Map.of());
    collection.write("lamp", Map.of("count", 41)).expect(201);
    open(collection.resource());
    Tab.button(tab.row("lamp"), "Show").click();
    tab.shows("\"count\": 41");

    collection.write("lamp", Map.of("count", 42)).expect(200);

    tab.shows("\"count\": 42").inspect("truth-record");
  }

  @Test
  void pausedScheduleHasNoNextOccurrence() {
    queue("reports", Map.of());
    domain
        .admin()
        .put(
            api("schedules/nightly"),
            Map.of("cron", "0 0 1 1 *", "send", Map.of("queue", "reports", "payload", 1)))
        .expect(201);
    open("schedules/nightly");
    assertThat(fact("Next")).isVisible();

    tab.begin(tab.head(), "Pause").confirm("Pause").shows("Paused by");

    assertThat(fact("Next")).hasCount(0);
    tab.inspect("truth-paused-schedule");
  }

  @Test
  void pauseIsDescribedTrulyAndIsNoFault() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("m1").expect(201);
    // The group has had no consumer for two minutes. A clock that stays moved fails a check.
    TestServer.advanceClock(Duration.ofMinutes(-2));
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    group.publish("e1");
    TestServer.resetClock();
    try {
      reportNode();
      open("overview").shows(group.resource());
      tab.show(at("health"), "Nodes").begin(tab.head(), "Pause installation");
      tab.says("wake-ups of devices and erasures wait").confirm("Pause installation");
      Dispatch.awaitOnNode(TestServer.rootUri(), "PAUSED");
      reportNode();

      tab.show(at("overview"), "Needs attention").shows("devices still pull their envelopes");

      assertThat(mailbox.pendingIds()).containsExactly("m1");
      assertThat(tab.main()).not().containsText(Pattern.compile("check dispatch|Stands still"));
      assertThat(nodes()).hasText("1 node, paused");
      tab.inspect("truth-pause");
    } finally {
      Dispatch.resume(domain.admin());
      Dispatch.awaitOnNode(TestServer.rootUri(), "RUNNING");
      reportNode();
    }
  }

  @Test
  void overviewForgetsARestoreAtTheResume() {
    TestServer.management().deploy(Example.archive());
    try {
      Rows.change("UPDATE installation SET beat = 0");
      Dispatch.awaitOnNode(TestServer.rootUri(), "RESTORED");
      Application.patiently()
          .until(() -> domain.admin().get("/admin/beans").text().contains("/admin/restored"));
      reportNode();
      tab.signIn(TestServer.adminToken(), "main/overview").shows("The database was restored");

      tab.begin(tab.main(), "Confirm the restore").fill("Raise sequences by", "1");
      tab.confirm("Confirm the restore")
          .begin(tab.main(), "Resume installation")
          .confirm("Resume installation");

      assertThat(domain.admin().get("/domains/main/overview").expect(200).text())
          .doesNotContain("/admin/restored", "\"dispatch\"");
      assertThat(tab.main()).not().containsText(Pattern.compile("restored|paused|dispatch"));
      tab.inspect("truth-restored");
    } finally {
      Dispatch.forceRunning(domain.admin());
      TestServer.management().remove("example.war");
      List.of("orders", "confirmations")
          .forEach(queue -> RestQueue.named(domain.admin(), "main", queue).delete(true));
    }
  }

  @Test
  void overviewHasAMailboxThatRefusesBySize() {
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingBytes", 10_000));
    mailbox.submit("m1", new byte[8_000]).expect(201);
    mailbox.submit("m2", new byte[4_000]).expect(429);

    open("overview").shows("% is used, and a large envelope does not fit").inspect("truth-size");

    tab.follow(mailbox.resource());
    tab.shows("Size limit of 10000 B: 90 % or more is used, or a large envelope does not fit");
  }

  @Test
  void headerSaysThatTheServerDoesNotAnswer() {
    reportNode();
    open("queues").expecting("ERR_FAILED").expecting("503").shows("has no queues");
    assertThat(nodes()).hasText("1 node, ready");

    tab.page().route("**/v1/**", Route::abort);
    assertThat(nodes()).hasText("No answer");
    tab.inspect("truth-header");

    tab.page().unrouteAll();
    tab.page()
        .route(
            "**/admin/nodes",
            route ->
                route.fulfill(
                    new Route.FulfillOptions()
                        .setStatus(503)
                        .setContentType("application/problem+json")
                        .setBody("{\"code\":\"UNAVAILABLE\",\"detail\":\"No database.\"}")));
    assertThat(nodes()).hasText("State unknown");
    tab.page().unrouteAll();
    assertThat(nodes()).hasText("1 node, ready");
  }

  @Test
  void nextOperatorBeginsInADomainOfTheirOwn() {
    TestDomain other = TestDomain.newDomain();
    String token = other.principal(other.grant("queue:inspect", "queues/*")).token();
    open("queues").shows("has no queues");

    Tab.button(tab.page().locator("header"), "Sign out").click();
    tab.enter(token).shows("Needs attention").inspect("truth-sign-out");

    assertThat(tab.page().url()).endsWith("#/" + other.domain() + "/overview");
  }

  @Test
  void linksOfHealthHaveTheManagementPort() {
    int port = TestServer.process().managementPort();

    open("health").shows("Failed acknowledgements").inspect("truth-health");

    assertThat(port).as("the port of a server with an offset").isNotEqualTo(9990);
    assertThat(tab.main().locator(".links a").first())
        .hasAttribute("href", Pattern.compile(":" + port + "/console/index.html#"));
  }

  private Locator fact(String label) {
    return tab.main().locator("dt:text-is('" + label + "') + dd");
  }

  private Locator nodes() {
    return tab.page().locator("header .nodes");
  }

  private static void reportNode() {
    Timers.trigger("report that this node runs");
    Timers.trigger("report the readiness of this node");
  }
}
