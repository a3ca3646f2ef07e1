package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.ColorScheme;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The page that shows the OpenAPI document, with the examples that it fills in. */
class ApiPageIT extends BrowserCase {
  private static final String ADDRESS = TestServer.rootUri() + "operator/api/";

  private Page page;

  @BeforeEach
  void blockOtherHosts() {
    page = tab.page();
    page.clock().install();
    String root = TestServer.rootUri().toString();
    page.context().route(url -> !url.startsWith(root), route -> route.abort());
  }

  @Test
  void envelopeIsSubmittedPulledAndAcknowledged() throws IOException {
    page.navigate(ADDRESS);
    assertThat(page.locator(".opblock-tag").first()).containsText("Mailboxes");
    picture("start");
    authorize(TestServer.adminToken());

    execute("Mailboxes", "putMailbox", "");
    execute("Envelopes", "submitEnvelope", "");
    assertThat(page.locator(".opblock[id^='operations-Envelopes']").first())
        .containsText("Submit an envelope");
    JsonNode envelope = execute("Envelopes", "pullEnvelopes", "").at("/envelopes/0");
    assertThat(envelope.path("body").asText()).isEqualTo("aGVsbG8=");
    JsonNode answer =
        execute("Envelopes", "acknowledgeEnvelopes", envelope.path("sender").asText());

    assertThat(answer.at("/items/0/result").asText()).isEqualTo("COMMITTED");
    picture("acknowledged");
    page.setViewportSize(375, 740);
    picture("acknowledged-phone");
    assertThat((Integer) page.evaluate("document.documentElement.scrollWidth"))
        .isLessThanOrEqualTo(375);
    assertThat(page.evaluate("localStorage.length + sessionStorage.length")).isEqualTo(0);
    assertThat(page.context().cookies()).isEmpty();
  }

  @Test
  void otherExamplesWorkAlsoWithACopiedHeader() throws IOException {
    page.navigate(ADDRESS);
    authorize("Authorization: Bearer " + TestServer.adminToken());

    assertThat(execute("Devices", "enrolDevice", "").path("token").asText()).isNotEmpty();
    execute("Queues", "putQueue", "");
    execute("Messages", "sendMessage", "");
    String token = execute("Messages", "receiveMessages", "").findValue("token").asText();
    assertThat(execute("Messages", "acknowledgeMessages", token).findValue("problem")).isNull();
    execute("Topics", "putTopic", "");
    execute("Consumer groups", "putGroup", "");
    execute("Events", "publishEvent", "");
    assertThat(execute("Events", "readEvents", "").path("events")).hasSize(1);
    token = execute("Consumer groups", "receiveEvents", "").findValue("token").asText();
    assertThat(execute("Consumer groups", "acknowledgeEvents", token).findValue("problem"))
        .isNull();
  }

  @Test
  void pageThatTheConsoleOpensCannotReadItsToken() {
    open("overview");

    page =
        page.context().waitForPage(() -> tab.page().locator("nav").getByText("REST API").click());

    assertThat(page).hasURL(ADDRESS);
    assertThat(page.evaluate("window.opener === null && sessionStorage.length === 0"))
        .isEqualTo(true);
  }

  @Test
  void linkCannotChooseAnotherDocument() {
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    page.setViewportSize(375, 740);

    page.navigate(ADDRESS + "?url=/restante/health/live");

    assertThat(page.locator(".opblock-tag").first()).containsText("Mailboxes");
    picture("start-phone-dark");
  }

  private void authorize(String token) {
    page.locator(".auth-wrapper .authorize").click();
    page.locator(".modal-ux input").fill(token);
    page.locator(".modal-ux .authorize").click();
    page.locator(".modal-ux .btn-done").click();
  }

  /**
   * Sends the example of an operation to the test's domain, and returns the successful response.
   *
   * @param value replaces the text in angle brackets
   */
  private JsonNode execute(String group, String operationId, String value) throws IOException {
    Locator heading = page.locator(".opblock-tag[data-tag='" + group + "']");
    // The viewer draws all open operations again after each input.
    page.locator(".opblock.is-open .opblock-summary-control").all().forEach(Locator::click);
    if (heading.getAttribute("data-is-open").equals("false")) {
      heading.click();
    }
    Locator operation = page.locator(".opblock[id$='-" + operationId + "']");
    operation.locator(".opblock-summary-control").click();
    Locator domainField = operation.getByPlaceholder("domain");
    assertThat(domainField).hasValue("main");
    domainField.fill(domain.domain());
    if (!value.isEmpty()) {
      Locator body = operation.locator("textarea");
      body.fill(body.inputValue().replaceFirst("<.*>", value));
    }
    // The fields pass their values on after a delay, and Execute validates those that it has.
    page.clock().runFor(1_000);

    Response response =
        page.waitForResponse(
            each -> each.url().contains("/v1/"), () -> operation.locator(".execute").click());

    assertThat(response.url()).contains("/domains/" + domain.domain() + "/");
    assertThat(response.ok()).as(operationId + ": " + response.text()).isTrue();
    Locator shown = operation.locator(".live-responses-table tbody");
    assertThat(shown).containsText(Integer.toString(response.status()));
    shown.scrollIntoViewIfNeeded();
    return new ObjectMapper().readTree(response.text());
  }

  private void picture(String name) {
    page.screenshot(
        new Page.ScreenshotOptions().setPath(Path.of("target/pictures", "api-" + name + ".png")));
  }
}
