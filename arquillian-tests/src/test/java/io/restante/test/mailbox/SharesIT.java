package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RowsRead;
import io.restante.test.harness.Soak;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.retention.Changes;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One sender cannot fill a mailbox. */
@ExtendWith(OwnResources.class)
@Tag("slow")
record SharesIT(TestDomain domain, TestPrincipal sender) {
  private static final String COUNT = "maxPendingCountPerSender";
  private static final String BYTES = "maxPendingBytesPerSender";

  @Test
  void shareCountsEarlierEnvelopesAndRefusesOnlyItsSenderLikeAQuota() {
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 4));
    mailbox.as(sender).submitAll(List.of("n1", "n2", "n3"));

    mailbox.put(Map.of(COUNT, 2)).expect(200);

    Reply aboveShare = mailbox.as(sender).submit("n4").expect(429);
    mailbox.as(sender).submit("n3").expect(200);
    mailbox.submit("friend").expect(201);
    assertThat(Refusals.withoutRequestId(aboveShare))
        .isEqualTo(Refusals.withoutRequestId(mailbox.submit("above-the-quota")));
  }

  @ParameterizedTest
  @ValueSource(strings = {BYTES, "maxPendingBytes"})
  void envelopeThatCanNeverFitIsTooLargeUnlessItIsADuplicate(String limit) {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("stored", new byte[1_025]).expect(201);

    mailbox.put(Map.of(limit, 1_024)).expect(200);

    mailbox.submit("stored", new byte[1_025]).expect(200);
    assertThat(mailbox.submit("new", new byte[1_025]).expect(413).text("detail")).contains(limit);
    Refusals.requireInvalid(mailbox.put(Map.of(limit, -1)), limit);
  }

  @Test
  void acknowledgementEnvelopesHaveNoShare() {
    RestMailbox home = domain.mailbox(Map.of(COUNT, 1));
    RestMailbox mailbox = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    Changes.submit(mailbox, "m", 3, Map.of("acknowledgeTo", home.name()));

    mailbox.discardOf(domain.admin().get("/whoami").text("principalId"), 0, 3).expect(200);

    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> home.count() == 3);
    home.requireConsistent();
    String acknowledger = home.senders("").json().at("/senders/0/sender").asText();
    assertThat(home.discardOf(acknowledger, 0, 3).expect(200).text("discarded")).isEqualTo("3");
  }

  @Test
  void envelopeInQuarantineTakesNoShareUntilItsRelease() {
    RestMailbox mailbox = domain.mailbox(Map.of(COUNT, 1));
    mailbox.submit("damaged").expect(201);
    StoredBodies.of(mailbox).flip(1, 20);
    mailbox.quarantine(1).expect(200);
    mailbox.submit("next").expect(201);
    mailbox.drain(1).expect(200);

    StoredBodies.of(mailbox).flipQuarantined(1, 20);
    mailbox.release(1).expect(204);

    mailbox.submit("last").expect(429);
    mailbox.requireConsistent();
  }

  @Test
  void refusedAtomicCommandTakesNoShare() {
    RestMailbox mailbox = domain.mailbox(Map.of(COUNT, 1));
    List<Map<String, Object>> two =
        Stream.of("a", "b")
            .map(id -> RestMailbox.envelope(id, new byte[1], Map.of("mailbox", mailbox.name())))
            .toList();

    domain
        .admin()
        .post("/domains/" + domain.domain() + "/commands", Map.of("envelopes", two))
        .expect(429);

    mailbox.submit("c").expect(201);
    mailbox.requireConsistent();
  }

  @Test
  void submitReadsNoMoreRowsInALargeMailbox() {
    int waiting = Integer.getInteger("restante.test.envelopes", Soak.size(20_000, 1_000_000));
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 2 * waiting));
    ResourceRows rows = ResourceRows.of("mailbox", domain.domain(), mailbox.name());
    Timers.without(
        "compare counters with rows",
        () -> {
          Rows.change(
              "INSERT INTO envelope (mailbox_id, sequence, sender, message_id, digest, body_bytes,"
                  + " protocol_version, accepted_at, body)"
                  + " SELECT ?, seq, ?, LPAD(seq, 8, '0'), '', 0, 1, UTC_TIMESTAMP(3), '' FROM seq_1_to_"
                  + waiting,
              rows.key(),
              sender.id());
          Rows.change(
              "UPDATE mailbox SET pending_count = ?, next_sequence = ? WHERE id = ?",
              waiting,
              waiting + 1,
              rows.key());
          mailbox.put(Map.of(COUNT, waiting + 1)).expect(200);
          long before = RowsRead.ofTable("envelope");

          mailbox.as(sender).submit("last").expect(201);
          mailbox.as(sender).submit("refused").expect(429);

          // Timers can read the envelopes of other tests in this time.
          assertThat(RowsRead.ofTable("envelope") - before).isLessThan(10_000);
        });
    assertThat(mailbox.senders("").json().at("/senders/0/pendingCount").asInt())
        .isEqualTo(waiting + 1);
    mailbox.delete(true).expect(204);
  }
}
