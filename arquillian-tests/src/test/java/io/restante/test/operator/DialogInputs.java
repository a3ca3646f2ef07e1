package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import java.util.stream.Stream;

/**
 * How to open and fill a dialog, such as {@code Delete in m1: Name=a & Preview}.
 *
 * @param text the button that opens the dialog, optionally {@code in} a row of a table. After a
 *     colon come the inputs: {@code label=value}, {@code -label} to untick a box, or a button
 */
record DialogInputs(String text) {

  String button() {
    return opener()[0];
  }

  /** Opens the dialog on the page of a tab, and fills it until it can be confirmed. */
  void enter(Tab tab, Colleague colleague) {
    Locator place =
        opener().length == 1
            ? tab.main()
            : tab.main().locator("tr", new Locator.LocatorOptions().setHasText(opener()[1]));
    tab.begin(place, button());
    Stream.of(text.split(": ", 2))
        .skip(1)
        .flatMap(inputs -> Stream.of(inputs.split(" & ", -1)))
        .forEach(input -> enter(tab, colleague.filled(input)));
    assertThat(tab.submitButton()).isEnabled();
  }

  private static void enter(Tab tab, String input) {
    String[] parts = input.split("=", 2);
    if (parts.length == 2) {
      tab.fill(parts[0], parts[1]);
    } else if (input.startsWith("-")) {
      Tab.field(tab.dialog(), input.substring(1)).uncheck();
    } else {
      tab.press(input);
      assertThat(Tab.button(tab.dialog(), "Preview")).hasCount(0);
    }
  }

  private String[] opener() {
    return text.split(": ", 2)[0].split(" in ", 2);
  }
}
