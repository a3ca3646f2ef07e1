package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The list of the pending envelopes of a domain. */
class PendingEnvelopesIT {
  private final TestDomain domain = TestDomain.newDomain();

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void listHasTheOldEnvelopesAndWhenTheirReceiversWereSeen() {
    mailbox("van-2", "c");
    RestMailbox seen = mailbox("van-1", "done", "a", "b");
    String sender = domain.admin().get("/whoami").text("principalId");
    seen.acknowledge(sender, "done");
    TestServer.advanceClock(Duration.ofSeconds(1));
    String before = "acceptedBefore=" + seen.submit("late").expect(201).text("acceptedAt");

    Reply page = page(domain.admin(), before);

    assertThat(RestMailbox.ids(page)).containsExactly("a", "b", "c");
    assertThat(page.text("hasMore")).isEqualTo("false");
    JsonNode first = page.json().at("/envelopes/0");
    assertThat(first.fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder(
            "mailbox", "sender", "messageId", "sequence", "acceptedAt", "expiresAt", "lastSeenAt");
    assertThat(List.of("mailbox", "sender", "sequence", "lastSeenAt"))
        .map(field -> first.path(field).asText())
        .containsExactly("van-1", sender, "2", seen.get().text("receiverSeenAt"));
    assertThat(page.json().at("/envelopes/2").has("lastSeenAt")).isFalse();
    assertThat(RestMailbox.ids(page(domain.admin(), ""))).containsExactly("a", "b", "late", "c");
    assertThat(RestMailbox.ids(page(domain.admin(), "prefix=van-2"))).containsExactly("c");
  }

  @Test
  void otherMailboxesAffectNeitherItemsNorPages() {
    mailbox("a-hidden", "secret");
    mailbox("b", "b1", "b2");
    mailbox("c-hidden", "secret");
    mailbox("d", "d1");
    mailbox("e-hidden", "secret");
    RestClient inspector =
        domain
            .principal(
                domain.grant("mailbox:inspect", "mailboxes/b*"),
                domain.grant("mailbox:inspect", "mailboxes/d"),
                domain.grant("mailbox:submit", "*"))
            .client();

    Reply first = page(inspector, "limit=2");
    Reply last = page(inspector, "limit=1&cursor=" + first.text("nextCursor"));

    assertThat(RestMailbox.ids(first)).containsExactly("b1", "b2");
    assertThat(RestMailbox.ids(last)).containsExactly("d1");
    assertThat(last.json().has("nextCursor")).isFalse();
    assertThat(RestMailbox.ids(page(inspector, "prefix=c"))).isEmpty();
    RestClient others =
        domain.principalWith("mailbox:submit", "mailbox:receive", "mailbox:manage").client();
    assertThat(RestMailbox.ids(page(others, ""))).isEmpty();
    Refusals.require(page(domain.principal().client(), ""), 404, "NOT_FOUND");
  }

  @Test
  void cursorOutlastsItsMailboxAndBelongsToItsCallerAndQuery() {
    RestMailbox deleted = mailbox("a", "a1", "a2");
    mailbox("b", "b1");
    String cursor = "cursor=" + page(domain.admin(), "limit=1").text("nextCursor");
    deleted.delete(true).expect(204);

    assertThat(RestMailbox.ids(page(domain.admin(), cursor))).containsExactly("b1");
    assertThat(
            List.of(
                page(domain.principalWith("mailbox:inspect").client(), cursor),
                page(domain.admin(), cursor + "&prefix=b"),
                page(domain.admin(), cursor + "&acceptedBefore=2999-01-01T00:00:00Z")))
        .map(Reply::code)
        .containsOnly("CURSOR_INVALID");
    Refusals.requireInvalid(page(domain.admin(), "acceptedBefore=yesterday"), "acceptedBefore");
    Refusals.requireInvalid(page(domain.admin(), "limit=101"), "limit");
  }

  @Test
  @Tag("slow")
  void expiredEnvelopeIsLeftOutBeforeTheTimerRemovesIt() {
    RestMailbox mailbox = mailbox("a", "stays");
    mailbox.submit("expires", new byte[1], Map.of("ttlSeconds", 60)).expect(201);

    Timers.without(
        "expire envelopes",
        () -> {
          TestServer.advanceClock(Duration.ofSeconds(61));
          assertThat(RestMailbox.ids(page(domain.admin(), ""))).containsExactly("stays");
          assertThat(Rows.envelopes(domain.domain(), "a")).isEqualTo(2);
        });
  }

  @Test
  @Tag("slow")
  void onlyMailboxesThatTheCallerMayInspectUseTheBudget() {
    mailbox("empty");
    mailbox("z", "job");
    Map<String, Object> original = Rows.mailbox(domain.domain(), "empty");
    Rows.change(
        """
        INSERT INTO mailbox (name, %1$s)
        SELECT LPAD(seq, 5, '0'), %1$s FROM seq_1_to_12000 JOIN mailbox WHERE id = ?
        """
            .formatted(Rows.columns("mailbox", "id", "name", "opaque_id")),
        original.get("id"));
    try {
      Reply first = page(domain.admin(), "");
      Reply second = page(domain.admin(), "cursor=" + first.text("nextCursor"));
      RestClient ofOne = domain.principal(domain.grant("mailbox:inspect", "mailboxes/z")).client();

      assertThat(RestMailbox.ids(first)).isEmpty();
      assertThat(RestMailbox.ids(second)).containsExactly("job");
      assertThat(RestMailbox.ids(page(ofOne, ""))).containsExactly("job");
    } finally {
      Rows.change(
          "DELETE FROM mailbox WHERE domain_id = ? AND name < 'a'", original.get("domain_id"));
    }
  }

  private RestMailbox mailbox(String name, String... messageIds) {
    RestMailbox mailbox = domain.mailboxNamed(name);
    mailbox.put(Map.of()).expect(201);
    mailbox.submitAll(List.of(messageIds));
    return mailbox;
  }

  private Reply page(RestClient caller, String query) {
    String path = "/domains/" + domain.domain() + "/pending-envelopes";
    return caller.get(query.isEmpty() ? path : path + "?" + query);
  }
}
