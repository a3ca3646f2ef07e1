package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.webhook.EventStream;
import io.restante.test.webhook.WebhookReceiver;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An operator sees how many devices are connected, and why the others are not woken. */
class WakeUpPagesIT extends BrowserCase {
  @AfterEach
  void removeWebhook() {
    domain.admin().delete(api("webhook"));
  }

  @Test
  void failingGatewayLeadsFromTheOverviewToTheWebhook() {
    RestMailbox connected = domain.mailbox();
    try (WebhookReceiver gateway = WebhookReceiver.start().answering(503);
        EventStream stream =
            EventStream.open(TestServer.baseUri(), connected.path(), TestServer.adminToken())) {
      assertThat(stream.status()).isEqualTo(200);
      wakeThrough(gateway);

      open("overview").shows("The webhook of the domain fails.").shows("HTTP_503");
      assertThat(tab.main().locator(".tiles div", withText("Connected devices")).locator("dd"))
          .hasText("1");
      tab.inspect("overview-gateway");
      tab.follow("mailboxes/*");
      tab.shows("The webhook fails").shows(gateway.url("/wake")).inspect("domain-webhook");
      assertThat(tab.main().locator(".facts div", withText("nearly full"))).containsText("Yes");
      assertThat(tab.main()).not().containsText("hidden");
      tab.requireReflow();

      tab.expecting("404 (Not Found)");
      domain.admin().delete(api("webhook")).expect(204);
      tab.shows("This domain has no webhook.").inspect("domain-webhook-none");
      tab.show(at("devices"), "Show the webhook of the domain").inspect("devices-webhook");
      tab.show(at("mailboxes"), "Missing a mailbox?").inspect("mailboxes-webhook");
      tab.follow("Show the webhook of the domain.");
      tab.shows("This domain has no webhook.");
    }
  }

  @Test
  void managerOfMailboxesSeesTheFailureButNotTheWebhook() {
    try (WebhookReceiver gateway = WebhookReceiver.start().answering(503)) {
      wakeThrough(gateway);

      tab.signIn(domain.principalWith("mailbox:manage").token(), at("overview"))
          .shows("The webhook of the domain fails.")
          .follow("mailboxes/*");

      tab.shows("Retention");
      assertThat(tab.main()).not().containsText("webhook of the domain");
      tab.show(at("webhook"), "You need the grant admin");
    }
  }

  private void wakeThrough(WebhookReceiver gateway) {
    Map<String, Object> webhook =
        Map.of("url", gateway.url("/wake?key=hidden"), "wakeWhenNearlyFull", true);
    domain.admin().put(api("webhook"), webhook).expect(201);
    domain.mailbox().submit("m1").expect(201);
  }

  private static Locator.LocatorOptions withText(String text) {
    return new Locator.LocatorOptions().setHasText(text);
  }
}
