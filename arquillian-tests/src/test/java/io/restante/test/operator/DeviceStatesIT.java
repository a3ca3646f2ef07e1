package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestDevice;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The console shows each device with its state, and finds it by its name. */
class DeviceStatesIT extends BrowserCase {
  @Test
  void firstPageHasEachDeviceWithItsState() {
    for (int i = 0; i < 51; i++) {
      domain.mailboxNamed("a-" + i).put(Map.of()).expect(201);
    }
    enrol("alice");
    domain.admin().delete("/principals/" + enrol("bob").id()).expect(204);
    enrol("carol");
    domain.mailboxNamed("carol").delete(false).expect(204);

    open("devices").shows("carol").inspect("truth-devices");

    assertThat(tab.main().locator("td[data-label='Device']"))
        .hasText(new String[] {"alice", "bob", "carol"});
    assertThat(tab.main().locator("td[data-label='State']"))
        .hasText(new String[] {"Active", "Disabled", "No mailbox"});
    tab.follow("carol");
    assertThat(tab.head()).containsText("No mailbox");
  }

  @Test
  void listHasPagesAndOnlyTheDevicesThatTheCallerManages() {
    List.of("a-1", "a-2", "a-3", "b-1").forEach(this::enrol);
    RestClient operator =
        domain
            .principal(
                domain.grant("mailbox:manage", "mailboxes/a-*"),
                domain.grant("device:enrol", "mailboxes/*"))
            .client();

    JsonNode first = operator.get(api("devices?limit=2")).expect(200).json();
    String cursor = first.required("nextCursor").asText();
    JsonNode second = operator.get(api("devices?limit=2&cursor=" + cursor)).expect(200).json();

    assertThat(first.findValuesAsText("name")).containsExactly("a-1", "a-2");
    assertThat(first.findValues("principalId")).isEmpty();
    assertThat(second.findValuesAsText("name")).containsExactly("a-3");
    assertThat(second.required("hasMore").asBoolean()).isFalse();
  }

  @Test
  void nameOfADeviceFindsItsPrincipalAndItsEnvelopes() {
    TestPrincipal alice = enrol("alice");
    enrol("bob");
    domain.mailboxNamed("bob").as(alice).submit("from-alice").expect(201);
    domain.mailboxNamed("bob").submit("from-another").expect(201);

    open("mailboxes/bob").shows("from-another");
    Tab.field(tab.main(), "Sender (whole name, or id)").first().fill("alice");
    assertThat(tab.main()).not().containsText("from-another");
    tab.shows("from-alice").inspect("truth-device-sender");

    tab.show(at("principals"), "Each application");
    Tab.field(tab.main(), "Name starts with").fill("alice");
    tab.shows("Devices of the domain").inspect("truth-device-principal");
    tab.follow("alice");
    tab.shows(alice.id());
  }

  @Test
  void erasureOfThePrincipalIsAuditedLikeThatOfTheDevice() {
    TestPrincipal alice = enrol("alice");
    String name = "device:" + domain.domain() + ":alice";
    open("principals/" + alice.id())
        .begin(tab.head(), "Erase")
        .fill("Type " + name + " to confirm", name)
        .confirm("Erase");

    tab.show(at("audit?action=device.erase&domain=" + domain.domain()), "mailboxes/alice")
        .inspect("truth-audit");

    JsonNode records = domain.audit("device.erase");
    assertThat(records.findValuesAsText("resource")).containsExactly("mailboxes/alice");
    assertThat(records.findValuesAsText("detail")).containsExactly("principal " + alice.id());
    assertThat(domain.admin().get("/admin/audit?resource=principals/" + alice.id()).text())
        .contains("principal.erase")
        .doesNotContain("alice");
  }

  private TestPrincipal enrol(String name) {
    return RestDevice.named(domain, name).enrol("*");
  }
}
