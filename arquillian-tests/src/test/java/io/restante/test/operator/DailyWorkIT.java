package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import io.restante.test.group.RestGroup;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an operator sets up and tries with the browser alone. */
@Tag("system")
class DailyWorkIT extends BrowserCase {

  @Test
  void queueGetsAPushAndAMessageWhoseFailureIsFoundAndRedriven() {
    try (WebhookReceiver endpoint = WebhookReceiver.start().answering(503)) {
      open("queues").begin(tab.head(), "Create queue").fill("Name", "reports");
      assertThat(tab.dialog().locator(".field:visible")).hasCount(3);
      tab.says("Creates reports").inspect("create");
      tab.confirm("Create queue").begin(tab.head(), "Set push").fill("URL", endpoint.url("/run"));
      tab.more().fill("HTTP headers", "Authorization: Bearer a:b").inspect("set-push");
      tab.press("Save").says("whsec_").confirm("Close").begin(tab.head(), "Send message");
      tab.fill("Payload", "{\"total\": 1.10,}").says("The payload is not JSON");
      tab.fill("Payload", "{\"total\": 1.10}")
          .fill("Headers", "type = monthly\r\n")
          .inspect("send");

      tab.confirm("Send message")
          .shows("The push of the queue fails: HTTP_503")
          .inspect("push-fails");
      endpoint.answering(422);
      tab.follow("reports");
      tab.begin(tab.main(), "Edit push").says("The stored headers stay: Authorization");
      tab.press("Save").says("The push is set").confirm("Close");
      tab.show(at("queues/reports?show=dead"), "HTTP_422");
      endpoint.answering(204);
      tab.begin(tab.row("test-"), "Redrive").confirm("Redrive").shows("There are no dead letters");

      RestQueue queue = RestQueue.named(domain, "reports");
      await().until(() -> queue.counter("storedMessages") == 0);
      assertThat(endpoint.callsTo("/run"))
          .allSatisfy(
              call -> {
                assertThat(call.body()).contains("{\"total\":1.10}", "\"type\":\"monthly\"");
                assertThat(call.header("Authorization")).isEqualTo("Bearer a:b");
              });
      queue.caller().delete(queue.path() + "/push").expect(204);
    }
  }

  @Test
  void numberIsWhatWasTypedOrIsRefused() {
    RestQueue queue = queue("orders", Map.of());
    open("queues/orders").begin(tab.head(), "Edit");
    assertThat(Tab.field(tab.dialog(), "Size limit")).hasValue("1 GiB");
    for (List<String> wrong :
        List.of(
            List.of("Retry factor", "1,500", "1,5"),
            List.of("Message limit", "5.000", "50,000"),
            List.of("In-flight limit", "1,5", " 2 000 "),
            List.of("Attempts", "3x", "+3"),
            List.of("Size limit", "2 gigs", "1,5 GiB"),
            List.of("Largest payload", "-1", "10kb"))) {
      tab.fill(wrong.get(0), wrong.get(1)).says(wrong.get(0) + " must be a");
      assertThat(Tab.button(tab.dialog(), "Edit")).isDisabled();
      tab.fill(wrong.get(0), wrong.get(2));
    }
    tab.says("Changes 6 settings").inspect("edit");
    tab.confirm("Save");

    assertThat(queue.get().text())
        .contains("\"retryFactor\":1.5,", "\"maxStoredMessages\":50000,", "\"maxAttempts\":3,")
        .contains("\"maxInFlightMessages\":2000,", "\"maxStoredBytes\":1610612736,")
        .contains("\"payloadLimitBytes\":10000,");
  }

  @Test
  void dialogsShowTheDefaultsOfTheServer() {
    open("queues");
    Map<String, String> paths =
        Map.of(
            "QUEUE", "queues/q",
            "TOPIC", "topics/t",
            "GROUP", "topics/t/groups/g",
            "MAILBOX", "mailboxes/m",
            "COLLECTION", "collections/c");
    for (String kind : List.of("QUEUE", "TOPIC", "GROUP", "MAILBOX", "COLLECTION")) {
      JsonNode created = domain.admin().put(api(paths.get(kind)), Map.of()).expect(201).json();
      List<?> fields =
          (List<?>)
              tab.page()
                  .evaluate(
                      """
                      async kind => (await import(new URL("js/actions/kinds.js", document.baseURI)))[kind + "_FIELDS"]
                        .filter(field => field.type !== "flag")
                        .map(field => field.name + " " + (field.usual ?? (field.removable ? "" : 0)))
                      """,
                      kind);
      assertThat(fields.stream().map(field -> field.toString().split(" ", 2)))
          .isNotEmpty()
          .allSatisfy(
              field ->
                  assertThat(created.path(field[0]).asText("0").replaceFirst("\\.0$", ""))
                      .as(field[0])
                      .isEqualTo(field[1]));
    }
  }

  @Test
  void eventIsPublishedProtectedAndShownAsADeadLetter() {
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of("maxAttempts", 1));
    RestTopic topic = group.topic();
    topic.publishAll(IntStream.rangeClosed(1, 11).mapToObj(i -> "old-" + i + ".").toList());
    group.consume(11);
    open(topic.resource()).begin(tab.head(), "Publish event").fill("Type", "price.changed");
    tab.fill("Payload", "{\"cost\": 7, \"price\": 12.50}").fill("Event id", "..");
    tab.confirm("Publish event").shows("price.changed");
    assertThat(tab.main()).not().containsText("old-2.");
    Locator event = tab.row("price.changed");
    Tab.button(event, "Show").click();
    tab.shows("\"cost\": 7").inspect("events");
    Tab.field(tab.main(), "After the position").fill("0");
    tab.shows("old-1.");
    Tab.button(tab.main(), "Next").click();
    tab.shows("price.changed").begin(tab.head(), "Protect").fill("Fields", " /cost \n\n/margin");
    tab.says("Protects 2 parts").confirm("Save").shows("/cost, /margin");
    tab.begin(tab.head(), "Protect")
        .fill("Fields", "/cost")
        .says("you need the grant protected:read");
    group.result("nack", group.lease(1).get(0), Map.of("reason", "NO_TAX"));

    tab.confirm("Close").show(at(group.resource()), "NO_TAX");
    Tab.button(tab.main(), "Show").click();

    tab.shows("\"price\": 12.50").shows("These protected parts are left out").inspect("dead-event");
    tab.begin(tab.row("NO_TAX"), "Redrive").says(topic.resource() + " has protected parts");
  }
}
