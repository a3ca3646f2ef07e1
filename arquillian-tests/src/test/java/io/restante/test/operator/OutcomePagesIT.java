package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.mailbox.RestMailbox;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An operator asks which jobs have not arrived, and what became of one. */
class OutcomePagesIT extends BrowserCase {
  private static final String SENDER = "Sender (whole name, or id)";

  @Test
  void administratorFollowsAJobByTheNameOfItsSender() {
    TestPrincipal dispatch = domain.sender();
    String name = domain.admin().get("/principals/" + dispatch.id()).text("name");
    RestMailbox mailbox = marking("driver-17");
    mailbox.as(dispatch).submitAll(List.of("job-4711", "a/../b?c#d"));
    marking("office").submit("memo").expect(201);

    open("mailboxes").expecting("404").follow("Pending envelopes");
    tab.shows("memo").shows(name).inspect("pending-envelopes");
    tab.requireReflow();
    Tab.field(tab.main(), SENDER).fill(name);
    assertThat(tab.main().locator("tbody tr")).hasCount(2);
    tab.follow("a/../b?c#d");
    assertThat(tab.main().locator(".facts .badge")).hasText("Pending");

    mailbox.discard(dispatch.id(), "job-4711", "UNSUPPORTED_CONTENT").expect(200);
    tab.show(at("envelope?mailbox=driver-17&messageId=job-4711"), "No such envelope");
    Tab.field(tab.main(), SENDER).fill(name);
    tab.shows("Discarded").shows("Unsupported content").inspect("envelope");
    tab.requireReflow();

    tab.show(at("pending-envelopes?acceptedBefore=2020-01-01T00:00:00Z"), "Nothing matches");
  }

  @Test
  void envelopeIsSubmittedWithAReportAndReplaced() {
    queue("outcomes", Map.of());
    RestMailbox mailbox = domain.mailbox();
    open(mailbox.resource()).shows("Pending envelopes").begin(tab.head(), "Edit");
    Tab.field(tab.dialog(), "Acknowledgements").selectOption("OUTCOME");
    tab.confirm("Save").shows("Outcome");

    submit("v1", "outcomes").confirm("Submit envelope");
    submit("v2", "missing").submitRefused("VALIDATION_FAILED");
    tab.fill("Report to", "queues/outcomes").inspect("submit-envelope");
    tab.confirm("Submit envelope");
    assertThat(mailbox.pendingIds()).containsExactly("v2");
    submit("v1", "outcomes").press("Submit envelope").says("which was replaced").confirm("Close");

    tab.expecting("404").follow("Look up an envelope");
    Tab.field(tab.main(), "Message id").fill("v1");
    tab.shows("Replaced").shows("may have pulled the envelope before");
  }

  @Test
  void inspectorSeesItsMailboxesWithoutAnActionOrARefusal() {
    TestPrincipal dispatch = domain.sender();
    RestMailbox mailbox = domain.mailboxNamed("driver-17");
    mailbox.put(Map.of()).expect(201);
    mailbox.as(dispatch).submitAll(List.of("job-1", "job-2"));
    mailbox.acknowledge(dispatch.id(), "job-1");
    marking("office").submit("memo").expect(201);
    TestPrincipal inspector =
        domain.principal(domain.grant("mailbox:inspect", "mailboxes/driver-*"));

    tab.signIn(inspector.token(), "").shows("Pending envelopes");
    assertThat(tab.page().locator("nav.side a"))
        .hasText(new String[] {"Overview", "Mailboxes", "REST API"});
    showsOnly("mailboxes", "driver-17");
    showsOnly("mailboxes/driver-17", "job-2");
    tab.inspect("mailbox-inspector");
    showsOnly("pending-envelopes", "Receiver last seen");
    showsOnly("pending-envelopes?sender=dispatch", "Type the whole id of the sender");
    showsOnly(
        "envelope?mailbox=driver-17&messageId=job-1&sender=" + dispatch.id(), "No outcome shows");
  }

  private void showsOnly(String page, String text) {
    tab.show(at(page), text);
    assertThat(tab.main().getByRole(AriaRole.BUTTON)).hasText(new String[] {"Show curl command"});
    assertThat(tab.main()).not().containsText("office");
  }

  private RestMailbox marking(String name) {
    RestMailbox mailbox = domain.mailboxNamed(name);
    mailbox.put(Map.of("acknowledgements", "OUTCOME")).expect(201);
    return mailbox;
  }

  private Tab submit(String messageId, String queue) {
    return tab.begin(tab.head(), "Submit envelope")
        .fill("Body", "go")
        .fill("Message id", messageId)
        .fill("Report to", queue)
        .fill("Replace key", "job");
  }
}
