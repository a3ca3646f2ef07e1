package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.AriaRole;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Valid ids, keys and names that have a meaning in a URL, in a template or in JavaScript. */
@Tag("system")
class AwkwardIdsIT extends BrowserCase {
  private static final List<String> IDS =
      List.of(
          "..",
          ".",
          "...",
          "/",
          "../x",
          "a/../b/",
          "%2e%2e",
          "%20..",
          "?x=1&y#z",
          "a;b=c",
          "..\\a",
          "100%+",
          "__proto__",
          "{id}$&",
          "'\"<`>");

  @Test
  void eachMessageIsSentShownRedrivenAndCancelled() {
    RestQueue queue = queue("~a:b@c+d...", Map.of("maxAttempts", 1, "ordering", "STRICT_PER_KEY"));
    open(queue.resource());
    for (String id : IDS) {
      tab.show(at(queue.resource()), "Oldest ready").begin(tab.head(), "Send message");
      tab.fill("Payload", "17").fill("Ordering key", id).fill("Message id", id);
      confirm("Send message");
      assertThat(tab.head().locator("h1")).hasText(id);
      queue.parkAll();
      tab.show(at(queue.resource() + "?show=dead"), "no reason").follow(id);
      tab.shows("It is a dead letter");
      Tab.button(tab.main(), "Show").click();
      assertThat(Tab.field(tab.main(), "Content")).hasText("17");
      if (id.equals("..")) {
        tab.inspect("dots");
      }

      tab.begin(tab.head(), "Redrive").says("Redrive " + id);
      confirm("Redrive");
      tab.shows("Nothing in the queue blocks it").follow(id);
      tab.shows("Nothing in the queue blocks it").page().goBack();
      tab.begin(tab.head(), "Cancel message");
      confirm("Cancel message");

      assertThat(queue.counter("storedMessages")).as(id).isZero();
    }
  }

  @Test
  void deleteOfARecordReachesOnlyThisRecord() {
    RestCollection collection = RestCollection.in(domain, Map.of());
    open("collections");
    for (String key : IDS) {
      collection.writeAll(List.of(key));
      tab.show(at("collections"), "1 collection").show(at(collection.resource()), "Revision");
      Locator row = tab.row(key);
      Tab.button(row, "Show").click();
      assertThat(Tab.field(row, "Content")).isVisible();

      tab.begin(row, "Delete").says("Delete the record " + key);
      confirm("Delete");

      assertThat(collection.counter("recordCount")).as(key).isZero();
    }
  }

  @Test
  void deleteOfARecordThatIsGoneLeavesTheCollection() {
    RestCollection collection = RestCollection.in(domain, Map.of());
    collection.writeAll(List.of(".."));
    open(collection.resource()).expecting("status of 4").begin(tab.row(".."), "Delete");
    domain.admin().delete(collection.path() + "/records/%2E%2E").expect(204);

    tab.press("Delete");

    assertThat(tab.dialog().getByRole(AriaRole.ALERT)).isVisible();
    collection.get().expect(200);
  }

  @Test
  void eachKindHasItsPageWithAnAwkwardName() {
    open("overview");
    for (String name : List.of("...", "__proto__", "a:b@c+d~", "groups")) {
      for (String kind : List.of("queue", "mailbox", "collection", "topic")) {
        String list = kind + (kind.endsWith("x") ? "es" : "s");
        tab.show(at(list), "Create " + kind).begin(tab.head(), "Create " + kind).fill("Name", name);
        confirm("Create " + kind);
        tab.shows("Who has access");
        domain.admin().get(api(list + "/" + name)).expect(200);
      }
      tab.begin(tab.main(), "Create group").fill("Name", name);
      confirm("Create group");
      tab.shows("Checkpoint")
          .begin(tab.head(), "Delete")
          .fill("Type " + name + " to confirm", name);
      confirm("Delete");
      tab.shows("The topic has no groups");
    }
  }

  /** Requires that the request of an action is the one that its dialog shows. */
  private void confirm(String button) {
    String shown = tab.dialog().locator("details pre").textContent();
    Request sent =
        tab.page()
            .waitForRequest(request -> !request.method().equals("GET"), () -> tab.confirm(button));
    assertThat(shown)
        .contains("-X %s '%s'".formatted(sent.method(), sent.url().replace("'", "'\\''")));
  }
}
