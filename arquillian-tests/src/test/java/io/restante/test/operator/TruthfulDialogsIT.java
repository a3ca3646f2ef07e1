package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.RestClient;
import io.restante.test.inbox.InboxRows;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A dialog sends what was typed, says what has happened, and loses no secret. */
class TruthfulDialogsIT extends BrowserCase {
  private static final String TEXT = "  two lines\n\tof text \n";

  @Test
  void duplicateIsNotCalledDone() {
    RestQueue queue = queue("orders", Map.of());
    open("queues/orders");
    send("Send message", "Payload", "Message id").confirm("Send message");
    assertThat(queue.drain()).containsExactly("first");
    tab.show(at("queues/orders"), "Oldest ready");
    send("Send message", "Payload", "Message id").press("Send message");
    tab.says("Nothing was sent.").says("Acknowledged").inspect("truth-duplicate");
    tab.confirm("Close").shows("Oldest ready");

    RestTopic topic = RestTopic.in(domain, Map.of());
    tab.show(at(topic.resource()), "Last position");
    send("Publish event", "Payload", "Event id").fill("Type", "t").confirm("Publish event");
    send("Publish event", "Payload", "Event id").fill("Type", "t").press("Publish event");
    tab.says("Nothing was published.").says("at position 1.").confirm("Close");

    tab.show(at(domain.mailbox().resource()), "Pending envelopes");
    send("Submit envelope", "Body", "Message id").confirm("Submit envelope");
    send("Submit envelope", "Body", "Message id").press("Submit envelope");
    tab.says("Nothing was submitted.");
  }

  private Tab send(String action, String content, String id) {
    return tab.begin(tab.head(), action).fill(content, "17").fill(id, "first");
  }

  @Test
  void retryOfAMessageThatIsGoneSaysSo() {
    InboxRows inbox = new InboxRows(domain.domain(), "shop");
    List.of("m1", "m2", "m3").forEach(id -> inbox.dead(id, 1));
    open("inbox/shop").begin(tab.row("m1"), "Retry");
    domain.admin().post(api("inbox/shop/dead/purge"), Map.of("ids", List.of("m1"))).expect(200);

    tab.press("Retry 1 message").says("Retried 0 of 1 message.").inspect("truth-retry");

    tab.confirm("Close");
    assertThat(tab.row("m1")).hasCount(0);
    tab.begin(tab.main(), "Purge");
    domain.admin().post(api("inbox/shop/dead/retry"), Map.of("ids", List.of("m2"))).expect(200);
    tab.press("Purge 2 messages").says("Purged 1 of 2 messages.");
  }

  @Test
  void textIsSentAsTyped() {
    RestQueue queue = queue("orders", Map.of());
    open("queues/orders").begin(tab.head(), "Send message").fill("Payload", TEXT);
    Tab.field(tab.dialog(), "Format").selectOption("text/plain");
    tab.fill("Message id", " text ").confirm("Send message").shows("Headers and payload");
    Tab.button(tab.main(), "Show").click();
    tab.shows("two lines").inspect("truth-text");
    assertThat(queue.payload("text").text("payload")).isEqualTo(TEXT);

    RestMailbox mailbox = domain.mailbox();
    tab.show(at(mailbox.resource()), "Pending envelopes").begin(tab.head(), "Submit envelope");
    tab.fill("Body", TEXT).confirm("Submit envelope");
    assertThat(Base64.getDecoder().decode(mailbox.pullAll(1).get(0).path("body").asText()))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(TEXT);
  }

  @Test
  void tokenOfAnEnrolmentOutlastsEscCloseAndBack() {
    open("overview").show(at("devices"), "No device was found.");
    tab.begin(tab.head(), "Enrol device").fill("Name", "d-1").says("Creates a mailbox");

    String token = secretDespiteImpatience("**/devices/d-1", "Enrol device", "truth-enrol");

    RestClient.as(token).get(api("mailboxes/d-1/envelopes")).expect(200);
  }

  @Test
  void issuedTokenOutlastsEscCloseAndBack() {
    String principal = domain.principal().id();
    open("overview").show(at("principals/" + principal), "Tokens").begin(tab.main(), "Issue token");

    String token = secretDespiteImpatience("**/tokens", "Issue token", "truth-token");

    assertThat(RestClient.as(token).get("/whoami").text("principalId")).isEqualTo(principal);
  }

  @Test
  void secretOfAPushOutlastsEscCloseAndBack() {
    RestQueue queue = queue("orders", Map.of());
    try (WebhookReceiver endpoint = WebhookReceiver.start()) {
      open("overview").show(at("queues/orders"), "Oldest ready").begin(tab.head(), "Set push");
      tab.fill("URL", endpoint.url("/run"));

      assertThat(secretDespiteImpatience("**/push", "Save", "truth-secret")).startsWith("whsec_");

      domain.admin().delete(queue.path() + "/push").expect(204);
    }
  }

  /** Holds the request of the open dialog, tries to leave, and returns the copied secret. */
  private String secretDespiteImpatience(String url, String button, String picture) {
    List<Route> held = new ArrayList<>();
    tab.page().context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
    tab.page()
        .route(
            url,
            route -> {
              if (route.request().method().equals("GET")) {
                route.resume();
              } else {
                held.add(route);
              }
            });
    tab.press(button).says("The dialog stays open");
    tab.page().waitForCondition(() -> !held.isEmpty());

    Tab.button(tab.dialog(), "Close").click(new Locator.ClickOptions().setForce(true));
    for (int i = 0; i < 3; i++) {
      tab.page().keyboard().press("Escape");
      assertThat(tab.dialog()).isVisible();
    }
    tab.page().goBack();
    tab.shows("Needs attention");
    held.get(0).resume();

    String secret = tab.dialog().locator(".secret").innerText();
    tab.page().keyboard().press("Escape");
    tab.press("Copy").says("Copied.").inspect(picture);
    assertEquals(secret, tab.page().evaluate("navigator.clipboard.readText()"));
    tab.confirm("Close");
    return secret;
  }

  @Test
  void lostAnswerOfAnEnrolmentNamesTheWayToANewToken() {
    open("devices").expecting("ERR_FAILED").begin(tab.head(), "Enrol device").fill("Name", "d-1");
    tab.page()
        .route(
            "**/devices/d-1",
            route -> {
              route.fetch();
              route.abort();
            });

    tab.press("Enrol device").says("The server has not answered.").says("enrol it again");

    tab.page().unrouteAll();
    tab.press("Enrol device").says("The device d-1 is enrolled.").says("enrol it again");
    tab.inspect("truth-lost-token");
  }

  @Test
  void itemOfAScheduleIsShownAndChanged() {
    RestQueue queue = queue("reports", Map.of());
    String path = api("schedules/nightly");
    String item = "{\"queue\":\"reports\",\"payload\":{\"total\":12345678901234567890.10}}";
    domain.admin().put(path, "{\"cron\":\"0 0 1 1 *\",\"send\":" + item + "}").expect(201);
    open("schedules/nightly").shows("Past occurrences");
    Tab.button(tab.main(), "Show").click();
    tab.shows("\"total\": 12345678901234567890.10").begin(tab.main(), "Edit item");
    String shown = Tab.field(tab.dialog(), "Item to send, as JSON").inputValue();

    tab.fill("Item to send, as JSON", shown + ",").says("The item is not JSON");
    tab.fill("Item to send, as JSON", shown.replace("total", "sum")).inspect("truth-edit-item");
    tab.confirm("Save").shows("\"sum\": 12345678901234567890.10").inspect("truth-item");

    domain.admin().post(path + "/run", null).expect(201);
    assertThat(queue.receive().text()).contains("{\"sum\":12345678901234567890.10}");
    tab.expecting("status of 4").begin(tab.main(), "Edit item").fill("Item to send, as JSON", item);
    domain.admin().put(path, Map.of("send", Map.of("queue", "reports", "payload", 2))).expect(200);
    tab.press("Save").says("Changed since you looked");
  }

  @Test
  void itemIsReplacedWithoutTheGrantToReadIt() {
    queue("reports", Map.of());
    String path = api("schedules/nightly");
    domain
        .admin()
        .put(path, Map.of("cron", "0 0 1 1 *", "send", Map.of("queue", "reports", "payload", 1)))
        .expect(201);
    TestPrincipal operator =
        domain.principal(
            domain.grant("schedule:manage", "schedules/*"),
            domain.grant("queue:enqueue", "queues/*"));

    tab.signIn(operator.token(), at("schedules/nightly")).shows("You need the grant queue:read");
    tab.begin(tab.main(), "Replace item")
        .fill("Item to send, as JSON", "{\"queue\": \"reports\", \"payload\": 2}")
        .confirm("Save");

    assertThat(domain.admin().get(path + "/item").text("payload")).isEqualTo("2");
  }

  @Test
  void newGroupHasAFilterAndAStart() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("early", Map.of("type", "order.paid")).expect(201);
    topic.publish("wanted", Map.of("type", "order.paid")).expect(201);
    topic.publish("other", Map.of("type", "price.changed")).expect(201);
    open(topic.resource()).begin(tab.main(), "Create group").fill("Name", "billing");
    tab.fill("Event types", "order.*\nrefund").says("begins with the first event");
    Tab.field(tab.dialog(), "Start").selectOption("END");
    tab.says("begins with the next event").fill("Or after the position", "1");
    tab.says("Choose only one start");
    Tab.field(tab.dialog(), "Start").selectOption("");
    tab.says("begins after the position 1.").inspect("truth-group");
    tab.confirm("Create group").shows("Checkpoint");
    assertThat(RestGroup.named(topic, "billing").consume(3)).containsExactly("wanted");

    tab.show(at(topic.resource()), "Last position").begin(tab.main(), "Create group");
    tab.fill("Name", "late").fill("Event keys", "eu-*").fill("Selector", "region = 'eu'");
    tab.fill("Or at the time", "2020-01-01T00:00").says("published at").confirm("Create group");
    JsonNode filter = RestGroup.named(topic, "late").get().json().path("filter");
    assertThat(filter.path("selector").asText()).isEqualTo("region = 'eu'");
    assertThat(filter.at("/keys/0").asText()).isEqualTo("eu-*");
  }
}
