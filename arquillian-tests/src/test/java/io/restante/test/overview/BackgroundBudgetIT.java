package io.restante.test.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.RowsRead;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rows that tasks and the overview read in a large installation, and what they still find. */
@Tag("slow")
class BackgroundBudgetIT {
  private static final int MAILBOXES = 105_000;
  private static final int GRANTS = 50_000;

  /** The budget of a scan, a slice that exceeds it, and the rows behind the last slice twice. */
  private static final int MAX_SCANNED = 35_000;

  private static final String GAUGES = "read the gauges of resources";
  private static final String CHECK = "compare counters with rows";
  private static final String STEP = "compare the counters of older resources";
  private static final String ORPHANS = "delete the samples of deleted resources";
  private static final String NEW_GRANTS = "examine new grants";

  /** Each makes the mailbox {@code %d} inconsistent. */
  private static final List<String> FAULTS =
      List.of(
          "UPDATE mailbox SET pending_count = 5 WHERE id = %d",
          "UPDATE mailbox SET pending_bytes = pending_bytes + 1 WHERE id = %d",
          "UPDATE mailbox SET quarantined_count = 1 WHERE id = %d",
          "UPDATE mailbox SET next_sequence = 2 WHERE id = %d",
          "UPDATE mailbox SET first_sequence = 3 WHERE id = %d",
          "UPDATE mailbox SET max_pending_count_per_sender = NULL WHERE id = %d",
          "UPDATE tombstone SET sequence = 3 WHERE mailbox_id = %d",
          "UPDATE mailbox_sender SET pending_bytes = pending_bytes + 1 WHERE mailbox_id = %d",
          "UPDATE mailbox_sender SET sender = 'other' WHERE mailbox_id = %d",
          "DELETE FROM mailbox_sender WHERE mailbox_id = %d",
          "DELETE FROM envelope WHERE mailbox_id = %d");

  private static TestDomain domain;
  private static long domainId;

  /** Each hundredth mailbox has an envelope. */
  @BeforeAll
  static void createMailboxes() {
    Timers.suspendScans();
    domain = TestDomain.newDomain();
    domainId = Rows.count("SELECT id FROM domain WHERE name = ?", domain.domain());
    Rows.change(
        """
        INSERT INTO mailbox (domain_id, name, retention, max_pending_count, max_pending_bytes,
          max_pending_count_per_sender, max_envelope_bytes, acknowledgements, next_sequence,
          pending_count, pending_bytes, created_at)
        SELECT ?, CONCAT('m-', seq), 'UNTIL_FINALIZED', 10, 10000, 3, 1000, 'NONE', 1 + (seq MOD 100 = 0),
          seq MOD 100 = 0, 0, UTC_TIMESTAMP(3) FROM seq_1_to_%d
        """
            .formatted(MAILBOXES),
        domainId);
    String withMail = " FROM mailbox WHERE pending_count = 1 AND domain_id = " + domainId;
    Rows.change(
        "INSERT INTO envelope (mailbox_id, sequence, sender, message_id, digest, body_bytes,"
            + " protocol_version, accepted_at, body) SELECT id, 1, 's', 'm', '', 0, 1, created_at, ''"
            + withMail);
    Rows.change("INSERT INTO mailbox_sender SELECT id, 's', 1, 0" + withMail);
    Timers.trigger(GAUGES);
  }

  @AfterAll
  static void deleteMailboxes() {
    try {
      for (String table : List.of("envelope", "tombstone")) {
        Rows.select("DELETE FROM " + table + " WHERE mailbox_id >= ? RETURNING 1", id("m-1"));
      }
      Rows.change("DELETE FROM mailbox WHERE domain_id = ?", domainId);
      List.of(GAUGES, CHECK, ORPHANS).forEach(Timers::trigger);
    } finally {
      Timers.activateScans();
    }
  }

  @Test
  void gaugesAndOverviewReadFewMailboxesAndFindAChangeWithinAPass() {
    RestMailbox full = domain.mailboxNamed("m-50001");
    full.submitAll(List.of("a", "b", "c"));
    Rows.change(
        "INSERT INTO mailbox_webhook (mailbox_id, principal, target, encryption_key, created_at, failed_at,"
            + " failing_since, last_error) VALUES (?, 'p', '', 1, NOW(), NOW(), NOW(), 'TIMEOUT')",
        id("m-7001"));
    Rows.change("UPDATE mailbox SET webhook = TRUE WHERE id = ?", id("m-7001"));

    for (long left = Rows.count("SELECT COUNT(*) FROM mailbox"); left > 0; left -= 20_000) {
      assertThat(rowsRead("mailbox", () -> Timers.trigger(GAUGES))).isLessThan(MAX_SCANNED);
    }

    assertThat((long) Metrics.of("restante_mailboxes"))
        .isEqualTo(Rows.count("SELECT COUNT(*) FROM mailbox"));
    assertThat(rowsRead("mailbox", () -> overview(domain.admin()))).isLessThan(10_000);
    assertThat(overview(domain.admin()).at("/totals/pendingCount").asLong())
        .isEqualTo(
            Rows.count("SELECT SUM(pending_count) FROM mailbox WHERE domain_id = ?", domainId));
    assertThat(needingAttention("FAILING")).containsExactly("mailboxes/m-7001");
    assertThat(needingAttention("NEARLY_FULL")).containsExactly("mailboxes/m-50001");
    full.drain(3).expect(200);
    assertThat(needingAttention("NEARLY_FULL")).isEmpty();
  }

  @Test
  void callerWithSomeMailboxesSeesOnlyTheirSum() {
    Timers.trigger(GAUGES);
    TestPrincipal caller = domain.principal(domain.grant("mailbox:manage", "mailboxes/m-999*"));

    assertThat(overview(caller.client()).at("/totals/pendingCount").asLong()).isEqualTo(1);
  }

  @Test
  void roundsSampleTheMailboxesInTurnAndMissNoEnvelope() {
    List<RestMailbox> used =
        List.of(domain.mailboxNamed("m-1"), domain.mailboxNamed("m-" + MAILBOXES));
    Instant first = Rounds.begin();
    used.forEach(mailbox -> mailbox.submit("new").expect(201));

    assertThat(rowsRead("mailbox", Rounds::next) + rowsRead("mailbox", Rounds::next))
        .isLessThan(MAILBOXES * 3L / 2);

    for (RestMailbox mailbox : used) {
      JsonNode samples = domain.admin().get(mailbox.path() + "/samples?from=" + first).json();
      assertThat(samples.path("sent")).map(JsonNode::asInt).containsExactlyInAnyOrder(0, 0, 1);
    }
  }

  @Test
  void overviewReadsFewGrantsAndFindsOldAndNewMistakes() {
    TestPrincipal old = domain.principal(domain.grant("queue:consume", "orders"));
    long holder =
        Rows.count("SELECT id FROM principal WHERE principal_id = ?", domain.sender().id());
    Rows.change(
        "INSERT INTO access_grant (principal, domain, capability, resource)"
            + " SELECT ?, ?, 'mailbox:receive', CONCAT('mailboxes/m-', seq) FROM seq_1_to_"
            + GRANTS,
        holder,
        domain.domain());
    try {
      Timers.trigger(NEW_GRANTS);
      TestPrincipal recent = domain.principal(domain.grant("queue:consume", "orders"));

      assertThat(rowsRead("access_grant", () -> overview(domain.admin()))).isLessThan(MAX_SCANNED);
      assertThat(overview(domain.admin()).toString()).contains(old.id(), recent.id());
      domain.replaceGrants(old);
      assertThat(overview(domain.admin()).toString()).doesNotContain(old.id());
    } finally {
      Rows.change("DELETE FROM access_grant WHERE principal = ?", holder);
    }
  }

  @Test
  void checkReachesOldResourcesInSmallStepsAndFindsEachFault() {
    for (int i = 0; i < FAULTS.size(); i++) {
      RestMailbox mailbox = domain.mailboxNamed("m-" + (1_001 + 500 * i));
      mailbox.submitAll(List.of("finalized", "pending"));
      mailbox.drain(1).expect(200);
      Rows.change(FAULTS.get(i).formatted(id(mailbox.name())));
    }
    RestQueue queue = RestQueue.in(domain, Map.of());
    copy(queue, 1_050);
    String counters =
        " WHERE queue_id = (SELECT id FROM queue WHERE name = 'q-50' AND domain_id = ?)";
    Rows.change("UPDATE queue_counter SET stored_messages = 1" + counters, domainId);
    String marked = "SELECT COUNT(inconsistent_since) FROM queue_counter" + counters;
    try {
      assertThat(rowsRead("mailbox", () -> Timers.trigger(CHECK))).isLessThan(MAX_SCANNED);
      assertThat(Rows.count(marked, domainId)).isZero();

      await()
          .atMost(Duration.ofMinutes(3))
          .until(
              () -> {
                TestServer.passTime(Duration.ofSeconds(10));
                assertThat(rowsRead("mailbox", () -> Timers.trigger(STEP))).isLessThan(10_000);
                Timers.trigger(GAUGES);
                return Rows.count(marked, domainId) == 1
                    && needingAttention("INCONSISTENT").size() == FAULTS.size() + 1;
              });
    } finally {
      Rows.change("DELETE FROM queue WHERE domain_id = ?", domainId);
    }
  }

  private static void copy(RestQueue queue, int times) {
    long id = Rows.count("SELECT id FROM queue WHERE name = ?", queue.name());
    Rows.change(
        "INSERT INTO queue (name, %1$s) SELECT CONCAT('q-', seq), %1$s FROM queue JOIN seq_1_to_%2$d WHERE id = ?"
            .formatted(Rows.columns("queue", "id", "name"), times),
        id);
    Rows.change(
        "INSERT INTO queue_counter (queue_id, %1$s) SELECT id, %1$s FROM queue_counter JOIN queue ON id > queue_id WHERE queue_id = ?"
            .formatted(Rows.columns("queue_counter", "queue_id")),
        id);
  }

  private static long id(String mailbox) {
    return Rows.count("SELECT id FROM mailbox WHERE domain_id = ? AND name = ?", domainId, mailbox);
  }

  private static long rowsRead(String table, Runnable work) {
    long before = RowsRead.ofTable(table);
    work.run();
    return RowsRead.ofTable(table) - before;
  }

  private static JsonNode overview(RestClient caller) {
    return caller.get("/domains/" + domain.domain() + "/overview").expect(200).json();
  }

  private static List<String> needingAttention(String reason) {
    return overview(domain.admin())
        .path("attention")
        .valueStream()
        .filter(entry -> entry.path("reason").asText().equals(reason))
        .map(entry -> entry.path("resource").asText())
        .toList();
  }
}
