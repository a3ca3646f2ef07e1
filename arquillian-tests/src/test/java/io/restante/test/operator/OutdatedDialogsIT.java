package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import io.restante.test.harness.Reply;
import io.restante.test.privacy.Erasures;
import io.restante.test.queue.RestQueue;
import io.restante.test.webhook.WebhookReceiver;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Opens a dialog, changes its resource by REST, and confirms. */
class OutdatedDialogsIT extends BrowserCase {

  @AutoClose final WebhookReceiver endpoint = WebhookReceiver.start();
  private String principal;

  @ParameterizedTest
  @EnumSource
  void outdatedDialogChangesNothing(OutdatedDialog dialog) {
    principal = domain.principal().id();
    send(dialog.before);
    open(filled(dialog.page)).expecting("409").expecting("404").begin(tab.main(), dialog.button());
    for (String input : dialog.inputs()) {
      String[] parts = filled(input).split("=", 2);
      tab.fill(parts[0], parts[1]);
    }
    Locator confirm = tab.dialog().locator(".buttons button").last();
    assertThat(confirm).isEnabled();

    send(dialog.meanwhile);
    String lastChange = lastChange();
    confirm.click();

    tab.says("Changed since you looked");
    assertThat(lastChange()).isEqualTo(lastChange);
  }

  @Test
  void purgeLeavesTheMessagesThatThePageHasNotCounted() {
    RestQueue queue = queue("a", Map.of());
    queue.enqueueAll(List.of("m1", "m2", "m3"));
    open("queues/a").shows("m3").begin(tab.head(), "Purge");
    queue.enqueueAll(List.of("n1", "n2"));

    tab.press("Purge up to 3 messages").says("Purged 3 messages.");

    assertThat(queue.drain()).containsExactly("n1", "n2");
  }

  @Test
  void deletionTakesWhatArrivesMeanwhileOnRequest() {
    RestQueue queue = queue("a", Map.of());
    queue.enqueue("m1").expect(201);
    open("queues/a").shows("m1").begin(tab.head(), "Delete").fill("Type a to confirm", "a");
    queue.enqueue("m2").expect(201);

    Tab.field(tab.dialog(), "Also what arrives meanwhile").check();
    tab.inspect("delete-also-new");
    tab.expecting("404").confirm("Delete with 1 message and all that arrives meanwhile");

    assertThat(domain.audit("queue.delete.force").at("/0/detail").asText())
        .startsWith("messages 2");
  }

  private String lastChange() {
    return domain
        .admin()
        .get("/admin/audit?limit=1&domain=" + domain.domain())
        .json()
        .at("/records/0")
        .toString();
  }

  private void send(String requests) {
    for (String request : requests.isEmpty() ? new String[0] : filled(requests).split("; ", -1)) {
      String[] parts = request.replace('\'', '"').split(" ", 3);
      String path = parts[1].startsWith("/") ? parts[1] : api(parts[1]);
      if (parts[0].equals("AWAIT")) {
        Erasures.awaitEnd(domain.admin(), path);
      } else {
        String body = parts[0].equals("DELETE") ? null : parts.length > 2 ? parts[2] : "{}";
        Reply reply = domain.admin().send(parts[0], path, body);
        assertThat(reply.status()).as(reply.toString()).isLessThan(300);
      }
    }
  }

  private String filled(String text) {
    return text.replace("$DOMAIN", domain.domain())
        .replace("$URL", endpoint.url("/"))
        .replace("$PRINCIPAL", principal);
  }
}
