package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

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

  /** It fails each call, so that a push with a message fails. */
  @AutoClose final WebhookReceiver endpoint = WebhookReceiver.start().answering(503);

  @ParameterizedTest
  @EnumSource
  void outdatedDialogDoesNothingOrWhatItHasNamed(OutdatedDialog dialog) {
    Colleague colleague = Colleague.in(domain, endpoint.url("/"));
    colleague.run(dialog.before);
    open(colleague.filled(dialog.page)).expecting("404");
    dialog.inputs().enter(tab, colleague);

    colleague.run(dialog.meanwhile);

    if (dialog.refusal == null) {
      tab.submitAccepted();
    } else {
      String lastChange = lastChange();
      tab.submitRefused(dialog.refusal);
      assertThat(lastChange()).isEqualTo(lastChange);
    }
    colleague.run(dialog.checks);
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
}
