package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import io.restante.test.fixture.TestDomain;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The dialogs that destroy say first what they destroy, and keep to it. */
class DestructiveDialogsIT extends BrowserCase implements DestructionContract {

  @Override
  public TestDomain domain() {
    return domain;
  }

  @Override
  public Runnable look(DestructiveAction action, Colleague colleague) {
    open(action.dialog.page()).expecting("404");
    new DialogInputs(action.dialog.inputs()).enter(tab, colleague);
    assertThat(tab.dialog()).containsText(Pattern.compile(action.statement));
    return tab::submitAcceptedOrOutdated;
  }

  @Test
  void shorterRetentionOfATopicNamesTheEventsAtRisk() {
    Colleague.in(domain, "").run(Steps.GROUP);

    open("topics/a").begin(tab.head(), "Edit").fill("Event limit", "500000");
    assertThat(tab.dialog()).not().containsText("for good");

    tab.fill("Retention (seconds)", "60").says("up to 1 event");
  }

  @Test
  void deletionOfTheMailboxOfADeviceOffersTheErasure() {
    Colleague.in(domain, "").run("PUT devices/a");

    open("mailboxes/a").begin(tab.head(), "Delete").says("cannot receive or submit");
    assertThat(tab.submitButton()).isDisabled();
    tab.inspect("delete-device-mailbox");
    tab.press("Erase the device instead").says("tokens").fill("Type a to confirm", "a");
    tab.expecting("404").submitAccepted();

    Colleague.in(domain, "").run("AWAIT devices/a");
  }

  @Test
  void removalOfAGrantNamesTheSettingsThatRunAsThePrincipal() {
    Colleague colleague = Colleague.in(domain, "");
    colleague.run("PUT queues/a; PUT queues/b; GRANT admin");
    colleague
        .principal()
        .client()
        .put(api("queues/a/forward"), colleague.filled("{'domain':'$DOMAIN','queue':'b'}"))
        .expect(201);

    open(colleague.filled("principals/$PRINCIPAL")).begin(tab.main(), "Remove grant");

    tab.says("The forward of queues/a");
  }
}
