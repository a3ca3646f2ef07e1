package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.restante.server.demo.Shop;
import io.restante.test.harness.Management;
import io.restante.test.harness.TestServer;
import io.restante.test.inbox.InboxRows;
import io.restante.test.overview.Rounds;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.Assertions;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Test;

/** Every page with the shop of the demo: its content, its accessibility, and its pictures. */
class PagesIT extends BrowserCase {
  private static final String SHOP = "demo";
  private static final int MINUTES = 24;

  @Test
  void everyPageShowsTheShop() {
    try {
      runShop();
      tab.load(SHOP + "/overview");
      assertThat(tab.page().locator("#token")).isVisible();
      tab.inspect("sign-in");
      tab.enter(TestServer.adminToken());
      showQueues();
      showOtherKinds();
      showInstallation();
    } finally {
      Timers.activate(TestServer.management(), "store samples");
      for (String schedule : List.of("nightly-report", "stock-count", "archive-run")) {
        domain.admin().delete("/domains/" + SHOP + "/schedules/" + schedule);
      }
    }
  }

  /** Lets the shop work in the past, so that the charts end at the time of the browser. */
  private static void runShop() {
    TestServer.advanceClock(Duration.ofMinutes(-MINUTES - 1));
    Shop shop = new Shop(TestServer.baseUri(), TestServer.adminToken(), SHOP, TestServer::now);
    Rounds.begin();
    for (int minute = 0; minute < MINUTES; minute++) {
      for (int step = 0; step < 2 + minute % 7 / 3; step++) {
        shop.step();
      }
      Rounds.nextWithGauges();
    }
    // A further round would show the shop as idle.
    Timers.suspend(TestServer.management(), "store samples");
    TestServer.resetClock();
    Timers.trigger("report that this node runs");
    Timers.trigger("report the readiness of this node");
  }

  private void showQueues() {
    look("overview", "overview", "none received since");
    assertThat(tab.row("queues/shipping")).containsText("Stands still");
    assertThat(tab.row("Keys blocked")).containsText("queues/invoices");
    assertThat(tab.main().locator("canvas")).hasCount(4);
    // The shop's random failures depend on how many occurrences its schedules have sent so far.
    int ofGroups =
        domain
            .admin()
            .get("/domains/" + SHOP + "/overview")
            .json()
            .at("/totals/groupDeadLetters")
            .asInt();
    assertThat(tab.main().locator(".tiles"))
        .containsText("in queues, %d in groups".formatted(Math.max(1, ofGroups)));
    assertThat(tab.row("queues/archive").locator(".badge.bad")).hasText("Full");
    assertThat(tab.row("Its forward")).containsText("to queues/archive fails. The target is full.");
    assertThat(tab.main().locator(".badge"))
        .containsText(new String[] {"Full", "Failing", "Stands still", "Dead letters"});
    tab.main().getByText("Show the figures as a table").first().click();
    assertThat(tab.main().locator("details tbody tr").nth(MINUTES - 1)).isVisible();
    look("queues", "queues", "Forward fails");
    assertThat(tab.row("shipping")).containsText("Stands still");
    assertThat(tab.row("invoices")).containsText("Old messages");
    assertThat(tab.row("archive")).containsText("Full");
    look("queue-full", "queues/archive", "The queue is full");
    assertThat(tab.head().locator(".destructive")).hasText(new String[] {"Purge", "Delete"});
    look("queue", "queues/invoices", "It is a dead letter (WRONG_ADDRESS)");
    look("queue-without-consumer", "queues/shipping", "No consumer receives from this queue");
    assertThat(tab.head().locator(".badge")).hasText("Old messages");
    look(
        "queue-dead-letters",
        "queues/orders.eu?show=dead",
        "The warehouse has none of the article");
    look("dead-letters", "dead-letters", "CARD_DECLINED");
    tab.begin(tab.row("NO_STOCK"), "Redrive")
        .says("will return to the end of the queue")
        .inspect("redrive");
    tab.confirm("Close").show(SHOP + "/queues/payments?show=dead", "CARD_DECLINED");
    tab.row("payment-").getByRole(AriaRole.LINK).click();
    Tab.button(tab.main(), "Show").click();
    tab.shows("These protected parts are left out: /card").inspect("message");
    assertThat(tab.main()).not().containsText("0000 0000");
    tab.begin(tab.head(), "Redrive")
        .says("you need protected:read and protected:write on it")
        .inspect("missing-grant");
    assertThat(Tab.button(tab.dialog(), "Redrive")).isDisabled();
    tab.confirm("Close");
    look("queue-with-forward", "queues/export?show=ready", "The forward of the queue fails");
    assertThat(tab.main()).not().containsText("Nothing in the queue blocks it");
    look("forwards", "forwards", "The target is full.");
  }

  private void showOtherKinds() {
    look("topics", "topics", "1 topic");
    look("topic", "topics/prices", "no consumer has received for a minute");
    look("group", "topics/prices/groups/billing", "The article has no tax class");
    look("mailboxes", "mailboxes", "2 mailboxes");
    look("mailbox", "mailboxes/courier-2", SHOP + "-web");
    look("schedules", "schedules", "Its message is acknowledged");
    look("schedule", "schedules/nightly-report", "nightly-report@");
    look("sagas", "sagas", "2 sagas");
    tab.row("Timed out").getByRole(AriaRole.LINK).click();
    Tab.button(tab.main(), "Show").click();
    tab.shows("\"paid\": false").inspect("saga");
    look("collections", "collections", "1 collection");
    look("collection", "collections/stock", "Revision");
    new InboxRows(SHOP, "orders").dead("order-17", 1);
    look("inbox", "inbox/orders", "order-17");
  }

  private void showInstallation() {
    look("access", "principals?prefix=" + SHOP + "-", "4 principals");
    tab.follow(SHOP + "-orders");
    tab.shows("2 of the queues").inspect("principal");
    look("audit", "audit?domain=" + SHOP, "mailbox.delete");
    Tab.field(tab.main(), "Action").selectOption("mailbox.delete*");
    assertThat(tab.main().locator("tbody tr")).hasCount(1);
    assertThat(tab.row("mailboxes/courier-3")).containsText(SHOP + "-night-shift");
    look("health", "health", "New content gets this key.");
  }

  @Test
  void devicesWithAccessAreListedOnlyOnRequest() {
    String wanted = domain.admin().get("/principals/" + domain.sender().id()).text("name");
    String other = domain.admin().get("/principals/" + domain.sender().id()).text("name");

    open(domain.mailbox().resource()).shows("Who has access");
    assertThat(tab.main()).not().containsText(wanted);
    tab.main().getByText("Show the devices that have access").click();
    tab.shows(wanted).shows(other).inspect("devices-with-access");
    Tab.field(tab.main(), "Name starts with").fill(wanted);

    assertThat(tab.main()).not().containsText(other);
    tab.shows(wanted);
  }

  @Test
  void healthLinksToTheBrokerOfRestante() {
    open("health").shows("Nodes");
    assertThat(tab.main().locator("a[href*='msg-server=default;']")).isVisible();

    String[] property = {"system-property", "io.restante.own-broker"};
    ModelNode add = Management.operation("add", property);
    add.get("value").set("restante-artemis");
    TestServer.management().execute(add);
    try {
      tab.page().reload();
      assertThat(tab.main().locator("a[href*='msg-server=restante;']")).isVisible();
    } finally {
      TestServer.management().execute(Management.operation("remove", property));
    }
  }

  @Test
  void emptyDomainAndLongNamesFit() {
    open("overview")
        .shows("Needs attention")
        .show(at("queues"), "This domain has no queues")
        .inspect("empty");
    String name = "very.long.name.".repeat(8);
    park(queue(name, Map.of("maxAttempts", 1)), "A_LONG_REASON_".repeat(8), 2);
    for (Map.Entry<String, String> page :
        Map.of("queues", "queues", "dead-letters", "dead-letters", "queue", "queues/" + name)
            .entrySet()) {
      tab.show(at(page.getValue()), name).inspect("long-" + page.getKey());
      // A long name must not push the other columns out of sight.
      Object hidden =
          tab.main()
              .locator(".scroll:visible")
              .first()
              .evaluate("e => e.scrollWidth - e.clientWidth");
      Assertions.assertThat(hidden).as(page.getKey()).isEqualTo(0);
      tab.requireReflow();
    }
  }

  @Test
  void tenThousandQueuesHavePagesThatTheAddressKeeps() {
    queue("template", Map.of());
    long id = Rows.count("SELECT id FROM domain WHERE name = ?", domain.domain());
    String columns = Rows.columns("queue", "id", "name");
    Rows.change(
        "INSERT INTO queue (name, %1$s) SELECT CONCAT('q-', LPAD(s.seq, 4, '0')), %1$s FROM queue JOIN seq_1_to_9999 s WHERE domain_id = ?"
            .formatted(columns),
        id);
    String counters = Rows.columns("queue_counter", "queue_id");
    Rows.change(
        ("INSERT INTO queue_counter (queue_id, %1$s) SELECT n.id, %1$s FROM queue_counter JOIN (SELECT id FROM queue WHERE domain_id = ? AND name <> 'template') n"
                + " WHERE queue_id = (SELECT id FROM queue WHERE domain_id = ? AND name = 'template')")
            .formatted(counters),
        id,
        id);
    try {
      open("queues").shows("10,000 queues").inspect("many-queues");
      assertThat(tab.main().locator("tbody tr")).hasCount(50);
      Tab.field(tab.main(), "Name starts with").fill(" q-1 ");
      tab.shows("1,000 queues");
      Tab.button(tab.main(), "Next").click();
      tab.shows("q-1050");

      tab.page().reload();
      tab.shows("q-1050").shows("Page 2");
      tab.page().goBack();
      tab.shows("q-1000").expecting("400").show(at("queues?prefix=q-2&cursor=expired"), "q-2000");
    } finally {
      Rows.change(
          "DELETE c FROM queue_counter c JOIN queue q ON q.id = c.queue_id WHERE q.domain_id = ?",
          id);
      Rows.change("DELETE FROM queue WHERE domain_id = ?", id);
    }
  }

  private void look(String picture, String path, String text) {
    tab.show(SHOP + "/" + path, text).inspect(picture);
    tab.requireReflow();
  }
}
