package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An operator enrols, finds and erases devices. */
class DevicePagesIT extends BrowserCase {
  @Test
  void deviceIsEnrolledFoundBySubjectAndErased() {
    String subject = TestDomain.unique("<img/src=x><b>&amp; #+Zoë");
    open("devices")
        .shows("No device was found.")
        .begin(tab.head(), "Enrol device")
        .fill("Name", "d-7f3a")
        .fill("May submit to", "bob, d-*,")
        .fill("Subject at the identity provider", subject)
        .says("Creates a mailbox")
        .inspect("device-enrol");
    tab.more().fill("Envelope limit", "5,000").press("Enrol device").says("Copy the token now.");
    String token = tab.dialog().locator(".secret").innerText();
    tab.inspect("device-token");
    tab.confirm("Close").shows("d-7f3a");
    assertThat(tab.page().content()).doesNotContain(token);
    RestClient.as(token).get(api("mailboxes/d-7f3a/envelopes")).expect(200);
    JsonNode mailbox = domain.admin().get(api("mailboxes/d-7f3a")).json();
    assertThat(mailbox.path("maxPendingCount").asInt()).isEqualTo(5_000);
    domain.mailboxNamed("d-7f3a").submitAll(List.of("m1", "m2"));
    tab.begin(tab.head(), "Enrol device").fill("Name", "d-7f3a").says("exists").confirm("Close");

    Tab.field(tab.main(), "Subject is").fill(subject);
    tab.shows(subject).inspect("devices-subject");
    tab.follow(at("d-7f3a"));
    tab.shows("bob, d-*").shows(subject).inspect("device");
    tab.requireReflow();
    assertThat(tab.main().locator("img, b")).hasCount(0);

    tab.begin(tab.head(), "Erase").says("2 envelopes").inspect("device-erase");
    assertThat(Tab.button(tab.dialog(), "Erase")).isDisabled();
    tab.fill("Type d-7f3a to confirm", "d-7f3a").confirm("Erase");
    awaitErasure(api("devices/d-7f3a"));
    tab.shows("It may have been erased.").inspect("device-erased");
    assertThat(tab.main()).not().containsText(subject);
    RestClient.as(token).get("/whoami").expect(401);
  }

  @Test
  void devicesAreFoundByNameAndByTheTimeOfTheirLastUse() {
    domain.mailboxNamed("d-plain").put(Map.of()).expect(201);
    for (String name : List.of("d-new", "d-old", "a+b@example.org")) {
      domain.admin().put(api("devices/" + name), Map.of()).expect(201);
    }
    Rows.change(
        "UPDATE mailbox m JOIN domain d ON d.id = m.domain_id SET m.created_at = '2020-01-01'"
            + " WHERE d.name = ? AND m.name <> 'd-new'",
        domain.domain());

    open("devices").shows("d-new").inspect("devices");
    tab.requireReflow();
    Tab.field(tab.main(), "Not seen since").fill("2021-01-01T00:00");
    requireDevices("a+b@example.org", "d-old");
    Tab.field(tab.main(), "Name starts with").fill("a+");
    requireDevices("a+b@example.org");

    tab.follow("a+b@example.org");
    tab.follow("mailboxes/a+b@example.org");
    tab.shows("belongs to a device").inspect("device-mailbox");
  }

  @Test
  void operatorWithOnlyAGrantToEnrolGetsNoSecondTokenAndCannotErase() {
    domain.admin().put(api("devices/d-1"), Map.of()).expect(201);
    TestPrincipal operator = domain.principal(domain.grant("device:enrol", "mailboxes/d-*"));

    tab.signIn(operator.token(), at("devices"))
        .expecting("409")
        .begin(tab.head(), "Enrol device")
        .fill("Name", "d-1")
        .press("Enrol device")
        .says("The device exists already.")
        .inspect("device-repeat");
    assertThat(tab.dialog().locator(".secret")).hasCount(0);
    tab.confirm("Close");
    Tab.field(tab.main(), "Name").fill("d-1");
    tab.follow("Open the device d-1");
    tab.shows("mailboxes/d-1");
    assertThat(Tab.button(tab.head(), "Erase")).hasCount(0);
  }

  @Test
  void principalGetsTheGrantsForDevicesAndIsErased() {
    String page = "principals/" + domain.principal().id();
    String name = domain.admin().get("/" + page).text("name");
    List<String> capabilities = List.of("device:enrol", "device:bind", "device:erase");
    open(page).begin(tab.main(), "Edit grants");
    for (String capability : capabilities) {
      tab.press("Add grant").fill("Resource", "mailboxes/d-*");
      Tab.field(tab.dialog(), "Capability").last().selectOption(capability);
    }
    tab.confirm("Save 3 grants");
    assertThat(domain.admin().get("/" + page + "/grants").json().findValuesAsText("capability"))
        .isEqualTo(capabilities);

    tab.begin(tab.head(), "Erase").fill("Type " + name + " to confirm", name);
    tab.inspect("principal-erase");
    tab.confirm("Erase");

    awaitErasure("/" + page);
  }

  private void requireDevices(String... names) {
    assertThat(tab.main().locator("td[data-label='Device']")).hasText(names);
  }

  private void awaitErasure(String path) {
    await().atMost(Duration.ofMinutes(2)).until(() -> domain.admin().get(path).status() == 404);
  }
}
