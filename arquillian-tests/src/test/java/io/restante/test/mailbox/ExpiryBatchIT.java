package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The timer removes expired envelopes in pages over all mailboxes. */
@Tag("slow")
class ExpiryBatchIT {
  private static final String TIMER = "expire envelopes";

  private final TestDomain domain = TestDomain.newDomain();

  /** The locked mailbox fills the first page, and a part of the second. */
  @Test
  void lockedMailboxDoesNotStopTheOthers() throws SQLException {
    RestMailbox locked = filled(600);
    RestMailbox large = filled(700);
    RestMailbox small = filled(1);
    try (Connection application = TestServer.openDatabase();
        Statement statement = application.createStatement()) {
      application.setAutoCommit(false);
      statement.execute(
          "SELECT id FROM mailbox WHERE id = " + row(locked).get("id") + " FOR UPDATE");
      Timers.without(
          TIMER,
          () -> {
            List.of(locked, large, small).forEach(this::expire);
            Timers.triggerForBackdatedRows(TIMER);
          });

      assertThat(List.of(locked, large, small)).map(this::stored).containsExactly(600L, 0L, 0L);
      application.rollback();
    }

    Timers.without(TIMER, () -> Timers.trigger(TIMER));

    assertThat(stored(locked)).isZero();
    for (RestMailbox mailbox : List.of(locked, large, small)) {
      mailbox.requireConsistent();
    }
    assertThat(large.counter("expiredCount")).isEqualTo(700);
  }

  private RestMailbox filled(int envelopes) {
    RestMailbox mailbox = domain.mailbox();
    for (int from = 0; from < envelopes; from += 100) {
      mailbox.submitAll(
          IntStream.range(from, Math.min(envelopes, from + 100)).mapToObj(i -> "m" + i).toList());
    }
    return mailbox;
  }

  private void expire(RestMailbox mailbox) {
    Rows.change(
        "UPDATE envelope SET expires_at = expires_at - INTERVAL 1 YEAR, accepted_at = accepted_at - INTERVAL 1 YEAR WHERE mailbox_id = ?",
        row(mailbox).get("id"));
  }

  private long stored(RestMailbox mailbox) {
    return Rows.envelopes(domain.domain(), mailbox.name());
  }

  private Map<String, Object> row(RestMailbox mailbox) {
    return Rows.mailbox(domain.domain(), mailbox.name());
  }
}
