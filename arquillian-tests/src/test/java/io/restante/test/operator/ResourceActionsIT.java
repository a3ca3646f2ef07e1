package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.restante.test.decision.StuckCommit;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.AmqpClient;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.inbox.InboxRows;
import io.restante.test.jms.Application;
import io.restante.test.jms.Example;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.outbox.DeadEvent;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * What operators do with the other kinds of resources, with principals, and with the installation.
 */
class ResourceActionsIT extends BrowserCase {
  @Test
  void groupShowsItsSelectorAsText() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    String selector = "region = '<b>eu</b>'";
    RestGroup group = RestGroup.of(topic, Map.of("filter", Map.of("selector", selector)));

    open("topics/" + topic.name() + "/groups/" + group.name()).shows("Selector").shows(selector);
  }

  @Test
  void topicAndGroupAreManaged() {
    RestTopic topic = RestTopic.named(domain, "prices");
    RestGroup group = RestGroup.named(topic, "billing");
    open("topics").begin(tab.head(), "Create topic").fill("Name", "prices").confirm("Create topic");
    tab.begin(tab.main(), "Create group")
        .fill("Name", "billing")
        .fill("Attempts", "1")
        .confirm("Create group");
    group.publish("e1", "e2", "e3", "e4");
    List<RestGroup.Delivery> events = group.lease(4);
    group.result("nack", events.get(0), Map.of("reason", "NO_TAX"));
    group.result("nack", events.get(1), Map.of("reason", "NO_TAX"));
    group.result("nack", events.get(2), Map.of("reason", "BROKEN"));
    group.result("ack", events.get(3));

    tab.show(at("dead-letters?of=topics"), "BROKEN")
        .begin(tab.row("BROKEN"), "Discard")
        .press("Discard 1 dead letter")
        .says("Done for 1")
        .confirm("Close");
    tab.begin(tab.row("NO_TAX"), "Redrive")
        .press("Redrive 2 dead letters")
        .says("Done for 2")
        .confirm("Close");
    assertThat(group.consume(4)).containsExactly("e1", "e2");
    tab.show(at("topics/prices/groups/billing"), "Checkpoint")
        .begin(tab.head(), "Replay")
        .fill("Positions", "3, 4");
    tab.press("Replay").says("Replayed 2 events.").confirm("Close");
    assertThat(group.consume(4)).containsExactly("e3", "e4");
    tab.begin(tab.head(), "Seek")
        .fill("Position", "3")
        .press("Seek")
        .says("The group has moved.")
        .confirm("Close")
        .shows("The group is paused.");
    tab.begin(tab.head(), "Resume").says("1 event").confirm("Resume");
    tab.begin(tab.head(), "Edit").fill("Attempts", "2").confirm("Save");
    assertThat(group.counter("maxAttempts")).isEqualTo(2);

    tab.show(at("topics/prices"), "billing")
        .begin(tab.head(), "Purge")
        .press("Purge up to 4 events")
        .says("Purged 3 events.")
        .confirm("Close");
    assertThat(group.consume(4)).containsExactly("e4");
    tab.begin(tab.head(), "Pause").confirm("Pause").shows("The topic is paused.").follow("billing");
    tab.shows("Checkpoint")
        .begin(tab.head(), "Delete")
        .fill("Type billing to confirm", "billing")
        .confirm("Delete")
        .shows("has no groups");
    tab.begin(tab.head(), "Delete")
        .fill("Type prices to confirm", "prices")
        .confirm("Delete with 1 event and 0 groups");
    topic.get().expect(404);
  }

  @Test
  void damagedEnvelopeIsQuarantinedAndRetentionIsShortened() {
    RestMailbox mailbox = RestMailbox.named(domain, "bob");
    open("mailboxes")
        .begin(tab.head(), "Create mailbox")
        .fill("Name", "bob")
        .confirm("Create mailbox");
    mailbox.submitAll(List.of("repaired", "lost", "intact"));
    StoredBodies.of(mailbox).flip(1, 20);
    StoredBodies.of(mailbox).flip(2, 20);

    tab.show(at("mailboxes/bob?range=259200"), "Cannot be decrypted")
        .begin(tab.row("lost"), "Quarantine")
        .confirm("Quarantine");
    Locator quarantined =
        tab.main()
            .getByRole(AriaRole.REGION, new Locator.GetByRoleOptions().setName("Quarantined"));
    tab.expecting("500")
        .begin(quarantined, "Release")
        .press("Release")
        .says("Damaged envelopes cannot be read")
        .confirm("Close");
    tab.begin(quarantined, "Delete").confirm("Delete");
    assertThat(quarantined).hasCount(0);
    StoredBodies.of(mailbox).flip(1, 20);
    assertThat(mailbox.pendingIds()).containsExactly("repaired", "intact");

    tab.begin(tab.head(), "Shorten retention")
        .fill("Time to live (seconds)", "3600")
        .press("Preview")
        .confirm("Delete 0 and shorten 2");
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(
                        Instant.parse(
                            mailbox.pull("").json().at("/envelopes/1/expiresAt").asText()))
                    .isBefore(TestServer.now().plusSeconds(3_601)));
    tab.begin(tab.head(), "Delete")
        .fill("Type bob to confirm", "bob")
        .confirm("Delete with 2 envelopes");
    tab.follow("Missing a mailbox? See who has deleted one.");
    assertThat(tab.row("mailboxes/bob")).containsText("mailbox.delete.force");
  }

  @Test
  void scheduleIsPreviewedRunBackfilledPausedAndDeleted() {
    RestQueue reports = queue("reports", Map.of());
    open("schedules")
        .begin(tab.head(), "Create schedule")
        .fill("Name", "hourly")
        .fill("Cron", "0 * * * *");
    tab.fill(
        "Item to send, as JSON", "{\"queue\": \"reports\", \"payload\": 12345678901234567890}");
    tab.press("Preview").says("The next occurrences will be").confirm("Create schedule");
    tab.begin(tab.head(), "Pause")
        .fill("Note", "stocktaking")
        .confirm("Pause")
        .shows("stocktaking");
    tab.begin(tab.head(), "Run now").confirm("Run now").shows("hourly@");
    assertThat(reports.receive().text()).contains("12345678901234567890");
    tab.row("hourly@").getByRole(AriaRole.LINK).click();
    tab.shows("Sent by").follow("schedules/hourly");

    tab.shows("Past occurrences")
        .begin(tab.head(), "Backfill")
        .fill("From", "2026-01-01T00:00")
        .fill("Before", "2026-01-01T03:00");
    tab.press("Send 3 occurrences").says("Sent 3 occurrences.").confirm("Close");
    assertThat(reports.state("hourly@2025-12-31T23:00:00Z")).isEqualTo("READY");
    tab.begin(tab.head(), "Edit")
        .fill("Cron", "5 * * * *")
        .press("Preview")
        .confirm("Save")
        .shows("5 * * * *");
    tab.begin(tab.head(), "Delete")
        .fill("Type hourly to confirm", "hourly")
        .confirm("Delete")
        .shows("has no schedules");
  }

  @Test
  void sagasAreFinishedAndRecordsAndInboxMessagesRemoved() {
    RestQueue stock = queue("stock", Map.of());
    for (String saga : List.of("order-1", "order-2")) {
      domain
          .admin()
          .with("If-None-Match", "*")
          .put(
              api("sagas/" + saga),
              Map.of(
                  "data",
                  1,
                  "steps",
                  List.of(
                      Map.of("step", "reserve", "undo", Map.of("queue", "stock", "payload", 1)))))
          .expect(201);
    }
    open("sagas")
        .begin(tab.row("order-1"), "Complete")
        .confirm("Complete")
        .shows("Completed")
        .follow("order-2");
    tab.shows("reserve")
        .begin(tab.head(), "Cancel saga")
        .says("undo items of 1 step")
        .confirm("Cancel saga");
    assertThat(stock.drain()).containsExactly("order-2@undo-1");

    tab.show(at("collections"), "has no collections")
        .begin(tab.head(), "Create collection")
        .fill("Name", "stock")
        .confirm("Create collection");
    RestCollection collection = RestCollection.named(domain, "stock");
    collection.write("lamp", Map.of("count", 41)).expect(201);
    Tab.button(tab.row("lamp"), "Show").click();
    tab.shows("\"count\": 41")
        .begin(tab.row("lamp"), "Delete")
        .confirm("Delete")
        .shows("no such records");
    tab.begin(tab.head(), "Delete").confirm("Delete");
    collection.get().expect(404);

    InboxRows inbox = new InboxRows(domain.domain(), "shop orders");
    List.of("m1", "m2", "m3").forEach(id -> inbox.dead(id, 1));
    tab.show(at("dead-letters?of=inbox"), "inbox/shop")
        .row("inbox/shop")
        .getByRole(AriaRole.LINK)
        .click();
    tab.begin(tab.row("m1"), "Retry").confirm("Retry 1 message");
    assertThat(tab.row("m1")).hasCount(0);
    tab.begin(tab.main(), "Purge").confirm("Purge 2 messages").shows("There are no dead letters.");
    assertThat(
            domain
                .admin()
                .get(api("inbox/shop%20orders/open"))
                .json()
                .findValuesAsText("messageId"))
        .containsExactly("m1");
  }

  @Test
  void principalGetsAndLosesItsAccess() {
    RestQueue queue = queue("orders", Map.of());
    String name = TestDomain.unique("shop");
    open("principals")
        .begin(tab.head(), "Create principal")
        .fill("Name", name)
        .confirm("Create principal");
    tab.begin(tab.main(), "Edit grants")
        .press("Add grant")
        .fill("Resource", "queues/ord*")
        .inspect("grants");
    tab.confirm("Save 1 grant").shows("1 of the queues");
    tab.begin(tab.head(), "Set subject")
        .fill("Subject at the identity provider", "f:" + name)
        .confirm("Save")
        .shows("f:" + name);
    RestQueue first = queue.as(issueToken("first"));
    RestQueue second = queue.as(issueToken("second"));
    first.get().expect(200);

    tab.begin(tab.row("first"), "Revoke").confirm("Revoke");
    first.get().expect(401);
    second.get().expect(200);
    tab.begin(tab.head(), "Disable for good")
        .fill("Type " + name + " to confirm", name)
        .confirm("Disable for good");
    second.get().expect(401);
  }

  private RestClient issueToken(String label) {
    tab.begin(tab.main(), "Issue token").fill("Label", label).press("Issue token");
    String token = tab.dialog().locator(".secret").innerText();
    tab.confirm("Close");
    return RestClient.as(token);
  }

  @Test
  void amqpConnectionIsClosedAndItsMessageIsShownAsText() {
    RestQueue queue = queue("orders", Map.of());
    queue.enqueue("xml", Map.of("contentType", "text/xml", "payload", "<b>\"a\"</b>")).expect(201);
    TestPrincipal consumer = domain.principalWith("queue:consume");
    String name = domain.admin().get("/principals/" + consumer.id()).text("name");
    try (AmqpClient client = new AmqpClient(consumer.token(), "<i>till 1</i>")) {
      client.hold(queue);

      open("health").shows(name);
      assertThat(tab.row(name)).containsText("QpidJMS");
      tab.begin(tab.row(name), "Close connection")
          .says("<i>till 1</i>")
          .confirm("Close connection");

      assertThat(tab.row(name)).hasCount(0);
      assertThat(queue.state("xml")).isEqualTo("READY");
    }
    queue.enqueue("png", Map.of("contentType", "image/png", "payload", "AP8=")).expect(201);
    tab.show(at("queues/orders/messages/xml"), "Headers and payload");
    Tab.button(tab.main(), "Show").click();
    tab.shows("text/xml");
    assertThat(Tab.field(tab.main(), "Content")).hasText("<b>\"a\"</b>");
    tab.show(at("queues/orders/messages/png"), "png");
    Tab.button(tab.main(), "Show").click();
    tab.shows("image/png, in base64");
    assertThat(Tab.field(tab.main(), "Content")).hasText("AP8=");
  }

  @Test
  void healthShowsABeanWithItsSourceAndItsLastError() {
    TestServer.management().deploy(Example.archive());
    try {
      RestClient.at(TestServer.rootUri().resolve("/example"))
          .post("/orders/unicorn", null)
          .expect(204);

      open("health").shows("IllegalArgumentException");

      assertThat(tab.row("Orders")).containsText("main/queues/orders");
    } finally {
      TestServer.management().remove("example.war");
      List.of("orders", "confirmations")
          .forEach(queue -> RestQueue.named(domain.admin(), "main", queue).delete(true));
    }
  }

  @Test
  void healthListsACommitInDoubtAndAbortsIt() {
    String id = StuckCommit.store();
    Application.patiently().until(() -> domain.admin().get("/admin/commits").text().contains(id));

    open("health")
        .shows("This node has no datasource java:/<b>Gone</b>.")
        .inspect("commit-in-doubt");
    tab.begin(tab.row("java:/<b>Gone</b>"), "Abort").says(id).confirm("Abort");

    tab.shows("No commit is in doubt.");
  }

  @Test
  void installationIsPausedAndResumedAndItsFailedEventsAreRetried() {
    long event = DeadEvent.store();
    try {
      open("health").begin(tab.head(), "Pause installation").confirm("Pause installation");
      RestQueue.named(domain, "waits").put(Map.of()).expect(201);
      RestQueue.named(domain, "waits").enqueue("ready").expect(201);
      tab.show(at("queues/waits?show=ready"), "It waits until the installation is resumed");
      assertThat(tab.main()).not().containsText("Nothing in the queue blocks it");
      tab.show(at("queues"), "The installation is paused since").inspect("paused");
      tab.begin(tab.main(), "Resume installation")
          .says("Overdue schedules")
          .confirm("Resume installation");
      assertThat(Dispatch.state(domain.admin())).isEqualTo("RUNNING");
    } finally {
      Dispatch.resume(domain.admin());
    }
    tab.show(at("dead-letters?of=outbox"), "Last error");
    tab.main()
        .getByTitle(
            "Retry the outbox event " + event, new Locator.GetByTitleOptions().setExact(true))
        .click();
    tab.confirm("Retry");
    assertThat(domain.admin().get("/admin/outbox").json().path("dead").findValuesAsText("id"))
        .doesNotContain(Long.toString(event));
  }
}
