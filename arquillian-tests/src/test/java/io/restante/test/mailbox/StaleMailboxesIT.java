package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The list of mailboxes by the time at which their receiver was last seen. */
class StaleMailboxesIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final String path = "/domains/" + domain.domain() + "/stale-mailboxes";

  @Test
  void listHasReceiversThatLeftOrNeverCame() {
    seen(old("active"), "2021-01-01");
    seen(old("left"), "2020-12-31");
    old("never");
    domain.mailboxNamed("new").put(Map.of()).expect(201);
    old("returned").pull("").expect(200);
    RestClient manager = domain.principal(domain.grant("mailbox:manage", "mailboxes/n*")).client();

    assertThat(names(page(domain.admin(), ""))).containsExactly("left", "never");
    assertThat(names(page(domain.admin(), "&prefix=l"))).containsExactly("left");
    assertThat(names(page(manager, ""))).containsExactly("never");
    assertThat(names(page(domain.receiver().client(), ""))).isEmpty();
    page(domain.principal().client(), "").expect(404);
  }

  @Test
  @Tag("slow")
  void cursorContinuesAfterADeletionAndOnlyForTheSameTime() {
    RestMailbox first = old("a");
    old("b");
    String cursor = "&limit=1&cursor=" + page(domain.admin(), "&limit=1").text("nextCursor");
    domain.admin().delete(first.path()).expect(204);

    Reply last = domain.admin().get(path + "?seenBefore=2021-01-01T01:00:00+01:00" + cursor);

    assertThat(names(last)).containsExactly("b");
    assertThat(last.json().path("hasMore").asBoolean()).isFalse();
    assertThat(domain.admin().get(path + "?seenBefore=2022-01-01T00:00:00Z" + cursor).code())
        .isEqualTo("CURSOR_INVALID");
    Refusals.requireInvalid(domain.admin().get(path), "seenBefore");
    Refusals.requireInvalid(domain.admin().get(path + "?seenBefore=yesterday"), "seenBefore");
  }

  @Test
  @Tag("slow")
  void requestExaminesTenThousandMailboxes() {
    Object original = id(old("z"));
    Object domainId = Rows.mailbox(domain.domain(), "z").get("domain_id");
    String columns = Rows.columns("mailbox", "id", "name", "opaque_id", "created_at");
    Rows.change(
        """
        INSERT INTO mailbox (name, created_at, %1$s)
        SELECT LPAD(seq, 5, '0'), IF(seq < 20000, '2022-01-01', created_at), %1$s
        FROM seq_1_to_20001 JOIN mailbox WHERE id = ?
        """
            .formatted(columns),
        original);
    try {
      Reply first = page(domain.admin(), "");
      Reply second = page(domain.admin(), "&cursor=" + first.text("nextCursor"));
      Reply third = page(domain.admin(), "&cursor=" + second.text("nextCursor"));

      assertThat(names(first)).isEmpty();
      assertThat(names(second)).containsExactly("20000");
      assertThat(names(third)).containsExactly("20001", "z");
      assertThat(third.json().has("nextCursor")).isFalse();
    } finally {
      Rows.change("DELETE FROM mailbox WHERE domain_id = ? AND id <> ?", domainId, original);
    }
  }

  private RestMailbox old(String name) {
    RestMailbox mailbox = domain.mailboxNamed(name);
    mailbox.put(Map.of()).expect(201);
    Rows.change("UPDATE mailbox SET created_at = '2020-01-01' WHERE id = ?", id(mailbox));
    return mailbox;
  }

  private static void seen(RestMailbox mailbox, String day) {
    Rows.change("INSERT INTO mailbox_receiver VALUES (?, ?)", id(mailbox), day);
  }

  private static Object id(RestMailbox mailbox) {
    return Rows.mailbox(mailbox.domain(), mailbox.name()).get("id");
  }

  private Reply page(RestClient caller, String more) {
    return caller.get(path + "?seenBefore=2021-01-01T00:00:00Z" + more);
  }

  private static List<String> names(Reply page) {
    return page.expect(200).json().findValuesAsText("mailbox");
  }
}
