package io.restante.test.guide;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A tab with the page of example/messenger. */
record MessengerTab(Page page) {

  MessengerTab enter(String field, String text) {
    page.locator(field).fill(text);
    page.locator(field).press("Enter");
    return this;
  }

  MessengerTab signUp(String name) {
    return enter("#name", name).hasStatus("Online");
  }

  MessengerTab continueAs(String name) {
    page.getByText("Continue as " + name).click();
    assertThat(page).hasTitle(name);
    return this;
  }

  MessengerTab send(String to, String... texts) {
    page.locator("#to").fill(to);
    for (String text : texts) {
      enter("#text", text);
    }
    return this;
  }

  MessengerTab hasStatus(String status) {
    assertThat(page.locator("#status")).hasText(status);
    return this;
  }

  /** Waits until the messages in a state are exactly these, in this order. */
  MessengerTab has(String state, String... texts) {
    assertThat(page.locator("article." + state + " p")).hasText(texts);
    return this;
  }

  /** Waits until the captions of the messages contain these texts, in this order. */
  MessengerTab hasCaptions(String... parts) {
    assertThat(page.locator("article small")).containsText(parts);
    return this;
  }

  /** Waits until the outbox has all typed texts, which localStorage has for a moment. */
  MessengerTab hasStoredItsTexts() {
    String typed = "Object.values(localStorage).some(json => json.includes('\"sending\"'))";
    page.waitForCondition(() -> Boolean.FALSE.equals(page.evaluate(typed)));
    return this;
  }

  MessengerTab reload() {
    page.reload();
    return this;
  }

  MessengerTab hasRecipient(String name) {
    assertThat(page.locator("#to")).hasValue(name);
    return this;
  }

  MessengerTab shows(String text) {
    assertThat(page.getByText(text)).isVisible();
    return this;
  }

  /** Requires that axe finds nothing in the light and the dark theme, and takes their pictures. */
  MessengerTab inspect(String name) {
    for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
      String file = "messenger-%s-%s.png".formatted(name, scheme.name().toLowerCase(Locale.ROOT));
      Path path = Path.of(System.getProperty("restante.pictures", "target/pictures"), file);
      page.screenshot(new Page.ScreenshotOptions().setPath(path));
      assertThat(new AxeBuilder(page).setLegacyMode(true).analyze().getViolations())
          .as("findings of axe on %s", file)
          .map(rule -> rule.getId() + ": " + rule.getNodes().get(0).getHtml())
          .isEmpty();
    }
    return this;
  }
}
