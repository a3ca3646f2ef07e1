package io.restante.test.operator;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.overview.Rounds;
import io.restante.test.request.Rows;
import io.restante.test.retention.Changes;
import io.restante.test.start.Timers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An operator finds who fills a mailbox, clears it, and prevents a repetition. */
class FullMailboxIT extends BrowserCase {
  @Test
  void newsletterIsFoundClearedAndGivenAShare() {
    RestMailbox mailbox = RestMailbox.named(domain, "bob");
    mailbox.put(Map.of("maxPendingCount", 602)).expect(201);
    TestPrincipal friend = senderNamed("friend");
    TestPrincipal newsletter = senderNamed("newsletter");
    // The manual shows this page, so it needs charts that end now, and a node that is ready.
    TestServer.advanceClock(Duration.ofMinutes(-2));
    Rounds.begin();
    mailbox.as(friend).submitAll(List.of("hello", "photo"));
    Changes.submit(mailbox.as(newsletter), "news", 600, Map.of());

    mailbox.pull("limit=1").expect(200);
    Rounds.next();
    TestServer.resetClock();
    Timers.trigger("report that this node runs");
    Timers.trigger("report the readiness of this node");

    open("mailboxes/bob")
        .shows(" ago")
        .shows("Envelope limit of 602 is reached")
        .shows("2 senders")
        .inspect("mailbox-full");
    tab.begin(tab.row("newsletter"), "Discard all")
        .says("Discards 600 envelopes")
        .inspect("mailbox-discard");
    mailbox.acknowledge(friend.id(), "photo");
    mailbox.as(newsletter).submit("later").expect(201);
    tab.press("Discard 600 envelopes").says("Discarded 600 envelopes.").confirm("Close");
    assertThat(mailbox.pendingIds()).containsExactly("hello", "later");

    tab.begin(tab.main(), "Limit each sender")
        .fill("Envelope limit per sender", "1")
        .confirm("Save");
    tab.shows("Envelope limit per sender of 1: 90 % or more is used");
    mailbox.as(newsletter).submit("again").expect(429);

    tab.begin(tab.row("later"), "Discard")
        .press("Discard")
        .says("Discarded 1 envelope.")
        .confirm("Close");
    tab.begin(tab.head(), "Submit envelope").fill("Body", "Grüße ✉").confirm("Submit envelope");
    assertThat(Base64.getDecoder().decode(mailbox.pullAll(10).get(1).path("body").asText()))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("Grüße ✉");
  }

  @Test
  void thousandSendersWithAwkwardNamesArePagedAndFiltered() {
    RestMailbox mailbox =
        domain.mailbox(Map.of("maxPendingCount", 2_000, "maxPendingCountPerSender", 3));
    List<TestPrincipal> awkward =
        Stream.of("W".repeat(119), "a+b@example.org:~", "..", "__proto__")
            .map(this::senderNamed)
            .toList();
    awkward.forEach(sender -> mailbox.as(sender).submitAll(List.of("<b>&amp;", "a/../b?c#d")));
    Together.call(
        4,
        thread ->
            Stream.generate(domain::sender)
                .limit(249)
                .map(sender -> mailbox.as(sender).submit("m").expect(201))
                .toList());

    open(mailbox.resource()).shows("1,000 senders").shows("<b>&amp;").inspect("mailbox-senders");
    tab.requireReflow();
    Locator senders =
        tab.main().getByRole(AriaRole.REGION, new Locator.GetByRoleOptions().setName("Senders"));
    assertThat(senders).containsText("__proto__");
    Tab.button(senders, "Next").click();
    assertThat(senders).not().containsText("__proto__");
    assertThat(senders.locator("tbody tr")).hasCount(10);

    Tab.field(senders, "Sender (whole name, or id)")
        .fill(domain.admin().get("/principals/" + awkward.get(1).id()).text("name"));
    assertThat(senders.locator("tbody tr")).hasCount(1);
    tab.begin(senders, "Discard all")
        .press("Discard 2 envelopes")
        .says("Discarded 2")
        .confirm("Close");
    assertThat(mailbox.senders("").text("total")).isEqualTo("999");
  }

  private TestPrincipal senderNamed(String beginning) {
    TestPrincipal sender = domain.sender();
    Rows.change(
        "UPDATE principal SET name = CONCAT(?, '-', id) WHERE principal_id = ?",
        beginning,
        sender.id());
    return sender;
  }
}
