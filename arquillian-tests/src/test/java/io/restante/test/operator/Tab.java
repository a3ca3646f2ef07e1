package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.restante.test.console.Chromium;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A tab with the Restante console. When it is closed, it requires that the browser has logged
 * nothing, and that no request has gone to another server.
 */
public final class Tab implements AutoCloseable {
  private final Page page;
  private final String address;
  private final List<String> complaints = new ArrayList<>();
  private final List<String> expected = new ArrayList<>();
  private final List<String> afterDeletion = new ArrayList<>();

  /**
   * @param root the URL that ends with {@code /restante/}
   */
  public Tab(Chromium chromium, URI root) {
    address = root.resolve("operator/").toString();
    page =
        chromium.newPage(
            new Browser.NewContextOptions()
                .setViewportSize(1_280, 800)
                .setTimezoneId("Europe/Berlin"));
    page.onConsoleMessage(
        message -> {
          String complaint = message.text() + " at " + message.location();
          if (afterDeletion.stream().noneMatch(complaint::contains)) {
            complaints.add(complaint);
          }
        });
    page.onPageError(complaints::add);
    page.onRequest(
        request -> {
          if (!request.url().startsWith(root.toString())) {
            complaints.add("request to " + request.url());
          }
          if (request.method().equals("DELETE")) {
            // A refresh of the page can cross the deletion of what the page shows.
            afterDeletion.add("404 (Not Found) at " + request.url().replaceFirst("\\?.*", ""));
          }
        });
  }

  Page page() {
    return page;
  }

  /** Allows complaints of the browser that contain a text. It logs each refused request. */
  Tab expecting(String text) {
    expected.add(text);
    return this;
  }

  /** Loads the console at a path such as {@code main/queues}, without a sign-in. */
  Tab load(String path) {
    page.navigate(address + "#/" + path);
    return this;
  }

  /** Loads the console at a path, and signs in. */
  public Tab signIn(String token, String path) {
    load(path);
    return enter(token);
  }

  Tab enter(String token) {
    page.locator("#token").fill(token);
    page.keyboard().press("Enter");
    assertThat(button(page.locator("header"), "Sign out")).isVisible();
    return this;
  }

  /** Shows a page, and waits until it has a text and has loaded all its parts. */
  public Tab show(String path, String text) {
    load(path);
    return shows(text);
  }

  Tab shows(String text) {
    assertThat(main()).containsText(text);
    assertThat(page.locator(".loading")).hasCount(0);
    return this;
  }

  Locator main() {
    return page.locator("main");
  }

  Locator head() {
    return page.locator(".head");
  }

  Locator dialog() {
    return page.getByRole(AriaRole.DIALOG);
  }

  /** Returns the first row of a table that has a text. */
  Locator row(String text) {
    return page.locator("main tbody tr")
        .filter(new Locator.FilterOptions().setHasText(text))
        .first();
  }

  static Locator button(Locator within, String label) {
    return within.getByRole(
        AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(label).setExact(true));
  }

  static Locator field(Locator within, String label) {
    return within.getByLabel(label, new Locator.GetByLabelOptions().setExact(true));
  }

  void follow(String link) {
    main()
        .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(link).setExact(true))
        .first()
        .click();
  }

  /** Opens the dialog of an action. */
  Tab begin(Locator within, String action) {
    button(within, action).first().click();
    assertThat(dialog()).isVisible();
    return this;
  }

  Tab fill(String label, String value) {
    field(dialog(), label).last().fill(value);
    return this;
  }

  /** Shows the further fields of the dialog. */
  Tab more() {
    dialog().getByText("More settings").click();
    return this;
  }

  Tab says(String text) {
    assertThat(dialog()).containsText(text);
    return this;
  }

  Tab press(String label) {
    button(dialog(), label).click();
    return this;
  }

  /** Presses a button of the dialog, and waits until the page has removed it. */
  Tab confirm(String label) {
    press(label);
    // A closed dialog has no role, but stays until the browser has sent its event "close".
    assertThat(page.locator("dialog")).hasCount(0);
    return this;
  }

  /** Returns the button that confirms the dialog, whatever its text is. */
  Locator submitButton() {
    return dialog().locator(".buttons button").last();
  }

  /** Confirms the dialog, and requires that the server accepts its request. */
  void submitAccepted() {
    Response response = submit();
    assertThat(response.status()).as(response.url()).isLessThan(300);
  }

  /** Confirms the dialog, and requires that it shows a refusal with this code. */
  void submitRefused(String code) {
    expecting("400").expecting("404").expecting("409");
    Response response = submit();
    assertThat(response.status()).as(response.url()).isGreaterThanOrEqualTo(400);
    assertThat(response.text()).contains("\"code\":\"" + code + "\"");
    says(code.equals("REVISION_CONFLICT") ? "Changed since you looked" : "Request id");
  }

  /** Confirms the dialog, and requires that it is accepted, or refused because of a change. */
  void submitAcceptedOrOutdated() {
    expecting("400").expecting("404").expecting("409");
    Response response = submit();
    if (!response.ok()) {
      assertThat(response.text()).containsPattern("REVISION_CONFLICT|NOT_FOUND|through");
    }
  }

  /** A preview has no key. */
  private Response submit() {
    return page.waitForResponse(
        response -> response.request().headers().containsKey("idempotency-key"),
        () -> submitButton().click());
  }

  /**
   * Requires that axe finds nothing in the light and the dark theme, and takes a picture of each.
   * The system property {@code restante.pictures} names another directory than {@code
   * target/pictures}.
   */
  void inspect(String name) {
    page.mouse().move(0, 0);
    for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
      String theme = scheme.name().toLowerCase(Locale.ROOT);
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
      assertThat(page.locator("html")).hasAttribute("data-theme", theme);
      assertThat(new AxeBuilder(page).setLegacyMode(true).analyze().getViolations())
          .as("findings of axe on %s, %s", name, theme)
          .map(rule -> rule.getId() + ": " + rule.getNodes().get(0).getHtml())
          .isEmpty();
      page.screenshot(
          new Page.ScreenshotOptions()
              .setFullPage(dialog().count() == 0)
              .setPath(
                  Path.of(
                      System.getProperty("restante.pictures", "target/pictures"),
                      "operator-" + name + "-" + theme + ".png")));
    }
  }

  /** Requires that only tables scroll sideways at a zoom of 400 %. */
  void requireReflow() {
    page.setViewportSize(320, 200);
    await()
        .atMost(Duration.ofSeconds(10))
        .pollInSameThread()
        .untilAsserted(
            () ->
                assertThat((Integer) page.evaluate("document.documentElement.scrollWidth"))
                    .as(page.url())
                    .isLessThanOrEqualTo(320));
    page.setViewportSize(1_280, 800);
  }

  @Override
  public void close() {
    page.context().close();
    assertThat(complaints)
        .filteredOn(complaint -> expected.stream().noneMatch(complaint::contains))
        .isEmpty();
  }
}
