package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Program;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.webhook.WebhookReceiver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What operators do with queues, messages and forwards. */
class QueueActionsIT extends BrowserCase {
  private static final Map<String, Object> ONE_ATTEMPT = Map.of("maxAttempts", 1);

  @Test
  void queueIsCreatedChangedPausedPurgedAndDeleted() {
    RestQueue queue = RestQueue.named(domain, "orders");
    open("queues")
        .begin(tab.head(), "Create queue")
        .fill("Name", "orders")
        .fill("Attempts", "3")
        .confirm("Create queue");
    tab.begin(tab.head(), "Edit")
        .fill("Message limit", "77")
        .says("Changes 1 setting.")
        .confirm("Save");
    assertThat(List.of(queue.counter("maxAttempts"), queue.counter("maxStoredMessages")))
        .containsExactly(3L, 77L);

    queue.enqueueAll(List.of("m1", "m2"));
    tab.begin(tab.head(), "Pause").confirm("Pause").shows("The queue is paused");
    tab.begin(tab.head(), "Purge")
        .press("Purge up to 2 messages")
        .says("Purged 2 messages.")
        .confirm("Close");
    queue.enqueue("m3").expect(201);
    tab.begin(tab.head(), "Resume").confirm("Resume").shows("m3");

    tab.show(at("queues"), "1 queue")
        .begin(tab.head(), "Create queue")
        .fill("Name", "orders")
        .says("orders exists already.")
        .confirm("Close");
    tab.show(at("queues/orders"), "m3").begin(tab.head(), "Delete");
    assertThat(Tab.button(tab.dialog(), "Delete with 1 message")).isDisabled();
    tab.fill("Type orders to confirm", "orders")
        .confirm("Delete with 1 message")
        .shows("This domain has no queues");
    queue.get().expect(404);
  }

  @Test
  void failingPushIsShownRetriedAndDeleted() {
    RestQueue queue = queue("reports", Map.of());
    queue.enqueue("m1").expect(201);
    try (WebhookReceiver endpoint = WebhookReceiver.start().answering(503)) {
      queue.caller().put(queue.path() + "/push", Map.of("url", endpoint.url("/run"))).expect(201);
      endpoint.awaitCalls("/run", 2);

      open("queues/reports")
          .shows("The push to " + endpoint.url("") + " fails")
          .shows("HTTP_503")
          .shows("None yet");
      tab.inspect("push");
      Locator notice = tab.page().locator(".notice");
      tab.begin(notice, "Retry now").says("it sends as you").confirm("Retry now");
      tab.begin(notice, "Delete push").confirm("Delete push");
    }
    queue.caller().get(queue.path() + "/push").expect(404);
  }

  @Test
  void keyAtItsLimitIsShownAndTheLimitIsRaised() {
    RestQueue queue = queue("reports", Map.of("maxInFlightPerKey", 1, "retryFactor", 1.25));
    for (String id : List.of("m1", "m2")) {
      queue.enqueue(id, Map.of("priority", 7, "fairnessKey", "<b>acme")).expect(201);
    }
    queue.take(Map.of("leaseSeconds", 300));

    open("queues/reports").shows("Priorities and fairness keys");

    assertThat(tab.row("<b>acme")).containsText("1 (the key is at its limit)");
    assertThat(tab.main()).containsText(Pattern.compile("Leases per second\\s*No limit"));
    assertThat(tab.main()).containsText(Pattern.compile("Retry factor\\s*1\\.25"));
    tab.inspect("subqueues");
    tab.begin(tab.head(), "Edit")
        .fill("Leases for each fairness key (0: no limit)", "2")
        .confirm("Save");
    assertThat(queue.take().messageId()).isEqualTo("m2");
    tab.show(at("queues/reports/messages/m2"), "Fairness key").shows("<b>acme");
  }

  @Test
  void consumerIsFoundAndStoppedOnThePageOfItsQueue() {
    RestQueue queue = queue("orders", Map.of());
    String name = "0-" + TestDomain.unique("consumer");
    String id =
        domain
            .admin()
            .post("/principals", Map.of("name", name, "kind", "APPLICATION"))
            .text("principalId");
    domain
        .admin()
        .with("If-Match", "\"1\"")
        .put(
            "/principals/" + id + "/grants",
            Map.of(
                "grants",
                List.of(
                    domain.grant("queue:consume", "queues/ord*"),
                    domain.grant("queue:enqueue", "queues/other"))))
        .expect(200);

    open("queues/orders")
        .begin(tab.row(name), "Remove grant")
        .says("This affects all resources that match queues/ord*")
        .confirm("Remove grant");

    assertThat(tab.row(name)).hasCount(0);
    assertThat(
            domain
                .admin()
                .get("/principals/" + id + "/grants")
                .json()
                .findValuesAsText("capability"))
        .containsExactly("queue:enqueue");
    tab.expecting("400")
        .begin(tab.head(), "Edit")
        .fill("Attempts", "0")
        .press("Save")
        .says("Attempts must be");
    assertThat(queue.counter("maxAttempts")).isPositive();
  }

  @Test
  void redriveHasACountARateAndStop() {
    RestQueue queue = queue("orders", ONE_ATTEMPT);
    park(queue, "NO_STOCK", 100);
    park(queue, "TIMEOUT", 3);

    open("dead-letters").begin(tab.row("NO_STOCK"), "Redrive").says("100 messages will return");
    tab.fill("At most", "90")
        .fill("Per second", "1")
        .confirm("Redrive 90 messages")
        .shows("1 per second");
    tab.begin(tab.main(), "Stop").confirm("Stop the redrive").shows("Redrive was stopped");

    JsonNode job = domain.admin().get(queue.path() + "/dead-letters/redrive").json().at("/jobs/0");
    assertThat(job.at("/filter/reason").asText()).isEqualTo("NO_STOCK");
    assertThat(job.path("redriven").asLong())
        .isLessThan(90)
        .isEqualTo(103 - queue.counter("deadLetterMessages"));
    tab.begin(tab.row("TIMEOUT"), "Redrive").confirm("Redrive 3 messages").shows("TIMEOUT, 3 of 3");
  }

  @Test
  void messageSaysWhyItWaitsAndAnOutdatedActionDoesNothing() {
    RestQueue queue = queue("orders", Map.of("ordering", "STRICT_PER_KEY"));
    queue.enqueueOrdered("order/17?", "4711").expect(201);
    queue.enqueueOrdered("order-18", "4711").expect(201);
    TestPrincipal consumer = domain.principal(domain.grant("queue:consume", "*"));
    RestQueue.Given head = queue.as(consumer).take(Map.of("leaseSeconds", 300));

    open("queues/orders/messages/order-18")
        .shows("It waits for order/17?")
        .shows(consumer.client().get("/whoami").text("name") + " has leased it");
    tab.follow("order/17?");
    assertThat(tab.head()).containsText("Leased");
    tab.expecting("409").begin(tab.head(), "Cancel message");
    queue.as(consumer).result("release", head);
    tab.press("Cancel message")
        .says("Changed since you looked")
        .confirm("Close")
        .shows("Nothing in the queue blocks it");
    assertThat(queue.counter("storedMessages")).isEqualTo(2);

    tab.begin(tab.head(), "Cancel message").confirm("Cancel message").shows("message.cancel");
    assertThat(queue.drain()).containsExactly("order-18");
    tab.show(at("queues/orders?show=search&key=4711&state=ACKED"), "order-18");
  }

  @Test
  void lostAnswerHasNoSecondEffect() {
    RestQueue queue = queue("orders", ONE_ATTEMPT);
    park(queue, "NO_STOCK", 1);
    open("queues/orders").expecting("ERR_FAILED").begin(tab.row("NO_STOCK-0"), "Redrive");
    tab.page()
        .route(
            "**/redrive",
            route -> {
              route.fetch();
              route.abort();
            },
            new Page.RouteOptions().setTimes(1));

    tab.press("Redrive").says("The server has not answered.").confirm("Redrive");

    assertThat(queue.inspect("NO_STOCK-0").json().path("generation").asInt()).isEqualTo(2);
  }

  @Test
  void curlCommandsOfAPageAndAnActionDoTheSame() throws Exception {
    RestQueue queue = queue("orders", Map.of());
    queue.enqueue("it's").expect(201);
    open("queues").shows("1 queue");
    Tab.button(tab.head(), "Show curl command").click();
    assertThat(run(Tab.field(tab.main(), "curl command").innerText()))
        .contains("\"queue\":\"orders\"");

    tab.show(at("queues/orders/messages/it's"), "Nothing in the queue blocks it")
        .begin(tab.head(), "Cancel message");
    String command = tab.dialog().locator("pre").textContent();

    assertThat(command).doesNotContain(TestServer.adminToken());
    assertThat(run(command)).contains("CANCELLED");
  }

  @Test
  void inconsistentQueueIsCheckedAndRepairedInTheOverview() {
    RestQueue queue = queue("stock", Map.of());
    queue.enqueue("m1").expect(201);
    ResourceRows.of("queue", domain.domain(), "stock")
        .change(
            "UPDATE queue_counter SET stored_messages = 2, inconsistent_since = UTC_TIMESTAMP(3)"
                + " WHERE queue_id = %d");

    open("overview")
        .begin(tab.row("queues/stock"), "Check")
        .press("Check")
        .says("These counters need a repair")
        .confirm("Close");
    tab.begin(tab.row("queues/stock"), "Repair").confirm("Repair");

    assertThat(tab.row("queues/stock")).hasCount(0);
    assertThat(queue.counter("storedMessages")).isEqualTo(1);
  }

  @Test
  void forwardIsCreatedRetriedChangedAndDeleted() {
    queue("source", Map.of()).enqueue("m1").expect(201);
    queue("full", Map.of("maxStoredMessages", 1)).enqueue("m0").expect(201);
    RestQueue roomy = queue("roomy", Map.of());

    open("forwards")
        .begin(tab.head(), "Create forward")
        .fill("Source queue", "source")
        .fill("Target queue", "full");
    tab.says("it sends as you")
        .confirm("Create forward")
        .begin(tab.row("source"), "Retry now")
        .says("1 message")
        .confirm("Retry now");
    tab.begin(tab.row("source"), "Edit").fill("Target queue", "roomy").confirm("Save");
    await().atMost(Duration.ofSeconds(30)).until(() -> roomy.counter("storedMessages") == 1);
    tab.begin(tab.row("source"), "Delete")
        .confirm("Delete")
        .shows("No queue that you may see forwards");
  }

  private static String run(String command) {
    return Program.of("sh", "-c", command)
        .variable("TOKEN", TestServer.adminToken())
        .errorsApart()
        .run();
  }
}
