package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An envelope with a {@code replaceKey} replaces the pending one of its sender. */
class ReplacementIT {

  private static final byte[] BODY = {1, 2, 3};
  private static final Map<String, ?> KEY = Map.of("replaceKey", "job-1");

  private final TestDomain domain = TestDomain.newDomain();
  private final TestPrincipal sender = domain.sender();
  private final RestMailbox mailbox = domain.mailbox(Map.of("acknowledgements", "OUTCOME"));

  @AfterEach
  void countersMatchTheRows() {
    TestServer.resetClock();
    MailboxRows.of(mailbox).requireTrueCounters();
    mailbox.requireConsistent();
  }

  @Test
  void deviceGetsOnlyTheLastVersionAtTheTail() {
    submit("sent").expect(201);
    mailbox.as(sender).submit("other").expect(201);
    submit("changed").expect(201);
    submit("cancelled").expect(201);

    assertThat(mailbox.pendingIds()).containsExactly("other", "cancelled");
    assertThat(mailbox.acknowledge(sender.id(), "sent", "cancelled"))
        .containsExactly("ALREADY_DISCARDED", "COMMITTED");
    assertThat(mailbox.discard(sender.id(), "changed", "OTHER").expect(200).text("status"))
        .isEqualTo("ALREADY_DISCARDED");
    assertThat(storedKeys()).isZero();
  }

  @Test
  void lateRetryIsADuplicateThatReplacesNothing() {
    submit("v1").expect(201);
    submit("v2").expect(201);

    assertThat(submit("v1").expect(200).text("state")).isEqualTo("REPLACED");
    assertThat(submit("v2").expect(200).text("state")).isEqualTo("PENDING");
    assertThat(mailbox.pendingIds()).containsExactly("v2");
  }

  @Test
  void keyBelongsToItsSender() {
    submit("mine").expect(201);
    mailbox.as(domain.sender()).submit("theirs", BODY, KEY).expect(201);

    assertThat(mailbox.pendingIds()).containsExactly("mine", "theirs");
  }

  @Test
  void finalizedEnvelopeKeepsItsOutcome() {
    submit("v1").expect(201);
    mailbox.acknowledge(sender.id(), "v1");

    submit("v2").expect(201);

    assertThat(submit("v1").expect(200).text("state")).isEqualTo("FINALIZED");
    assertThat(mailbox.acknowledge(sender.id(), "v1")).containsExactly("ALREADY_COMMITTED");
  }

  @Test
  void laterItemOfABatchReplacesAnEarlierOne() {
    List<Map<String, Object>> items =
        IntStream.rangeClosed(1, 3)
            .mapToObj(
                i ->
                    RestMailbox.envelope(
                        "v" + i, BODY, Map.of("mailbox", mailbox.name(), "replaceKey", "job-1")))
            .toList();

    JsonNode answer =
        mailbox
            .as(sender)
            .caller()
            .post("/domains/" + domain.domain() + "/envelopes", Map.of("items", items))
            .expect(200)
            .json();

    assertThat(answer.findValuesAsText("status")).containsExactly("201", "201", "201");
    assertThat(mailbox.pendingIds()).containsExactly("v3");
    assertThat(submit("v2").expect(200).text("state")).isEqualTo("REPLACED");
  }

  @Test
  void laterItemOfABatchWaitsForARefusedOneWithItsKey() {
    RestMailbox small =
        domain.mailbox(Map.of("acknowledgements", "OUTCOME", "maxPendingBytes", 1_024));
    small.as(sender).submit("fills", new byte[600], Map.of()).expect(201);
    Map<String, ?> keyed = Map.of("mailbox", small.name(), "replaceKey", "job-1");
    List<Map<String, Object>> items =
        List.of(
            RestMailbox.envelope("v1", new byte[600], keyed),
            RestMailbox.envelope("v2", new byte[1], keyed),
            RestMailbox.envelope("other", new byte[1], Map.of("mailbox", small.name())));
    String path = "/domains/" + domain.domain() + "/envelopes";

    JsonNode first = sender.client().post(path, Map.of("items", items)).expect(200).json();
    small.acknowledge(sender.id(), "fills");
    sender.client().post(path, Map.of("items", items)).expect(200);

    assertThat(small.pendingIds()).containsExactly("other", "v2");
    assertThat(first.findValuesAsText("code")).containsExactly("MAILBOX_FULL", "MAILBOX_FULL");
  }

  @ParameterizedTest
  @CsvSource({
    "maxPendingCount, maxPendingBytes",
    "maxPendingCountPerSender, maxPendingBytesPerSender"
  })
  void replacementNeedsRoomOnlyForWhatItAdds(String count, String bytes) {
    mailbox.put(Map.of(count, 2, bytes, 1_024)).expect(200);
    RestMailbox own = mailbox.as(sender);
    own.submit("other", new byte[24]).expect(201);
    own.submit("v1", new byte[900], KEY).expect(201);

    own.submit("v2", new byte[1_000], KEY).expect(201);
    assertThat(own.submit("v3", new byte[1_001], KEY).expect(429).code()).isEqualTo("MAILBOX_FULL");
    assertThat(mailbox.pendingIds()).containsExactly("other", "v2");

    mailbox.put(Map.of(count, 1)).expect(200);
    own.submit("cancelled", new byte[1], KEY).expect(201);
    assertThat(mailbox.pendingIds()).containsExactly("other", "cancelled");
  }

  @ParameterizedTest
  @CsvSource({"NONE, TIMED", "FINALIZED, TIMED", "OUTCOME, UNTIL_FINALIZED"})
  void otherMailboxesRefuseTheKey(String acknowledgements, String retention) {
    mailbox.put(Map.of("acknowledgements", acknowledgements, "retention", retention)).expect(200);

    Reply refusal = submit("v1");

    assertThat(refusal.code()).isEqualTo("UNSUPPORTED_CAPABILITY");
    assertThat(refusal.text("detail")).contains("replaceKey", "OUTCOME", "TIMED");
    assertThat(mailbox.pendingIds()).isEmpty();
  }

  @Test
  void expiredEnvelopeIsNotReplacedAndLeavesNothing() {
    mailbox
        .as(sender)
        .submit("v1", BODY, Map.of("replaceKey", "job-1", "ttlSeconds", 60))
        .expect(201);
    TestServer.advanceClock(Duration.ofSeconds(61));

    submit("v2").expect(201);

    assertThat(mailbox.pendingIds()).containsExactly("v2");
    assertThat(MailboxRows.of(mailbox).tombstones()).isZero();
    assertThat(storedKeys()).isOne();
  }

  @Test
  void outdatedEnvelopeCannotReturnFromTheQuarantine() {
    submit("v1").expect(201);
    StoredBodies.of(mailbox).flip(1, 20);
    mailbox.quarantine(1).expect(200);
    StoredBodies.of(mailbox).flipQuarantined(1, 20);

    submit("v2").expect(201);

    mailbox.release(1).expect(404);
    assertThat(submit("v1").expect(200).text("state")).isEqualTo("REPLACED");
    assertThat(mailbox.pendingIds()).containsExactly("v2");
    assertThat(mailbox.counter("quarantinedCount")).isZero();
  }

  @Test
  void releasedEnvelopeCanStillBeReplaced() {
    submit("v1").expect(201);
    StoredBodies.of(mailbox).flip(1, 20);
    mailbox.quarantine(1).expect(200);
    StoredBodies.of(mailbox).flipQuarantined(1, 20);
    mailbox.release(1).expect(204);

    submit("v2").expect(201);

    assertThat(mailbox.pendingIds()).containsExactly("v2");
  }

  @Test
  @Tag("slow")
  void eachEnvelopeHasOneOutcomeWhileReplacementsRaceWithAcknowledgements() {
    int senders = 8;
    int versions = 40;

    List<List<String>> committed =
        Together.call(
            senders,
            thread ->
                IntStream.range(0, versions)
                    .mapToObj(version -> "v" + thread + "-" + version)
                    .filter(
                        id -> {
                          submit(id).expect(201);
                          return thread % 2 == 0
                              && mailbox.acknowledge(sender.id(), id).contains("COMMITTED");
                        })
                    .toList());

    List<String> pending = mailbox.pendingIds();
    assertThat(pending).hasSizeLessThanOrEqualTo(1);
    assertThat(storedKeys()).isEqualTo(pending.size());
    for (int thread = 0; thread < senders; thread++) {
      for (int version = 0; version < versions; version++) {
        String id = "v" + thread + "-" + version;
        String otherwise = pending.contains(id) ? "PENDING" : "REPLACED";
        assertThat(submit(id).expect(200).text("state"))
            .as(id)
            .isEqualTo(committed.get(thread).contains(id) ? "FINALIZED" : otherwise);
      }
    }
  }

  private Reply submit(String messageId) {
    return mailbox.as(sender).submit(messageId, BODY, KEY);
  }

  private long storedKeys() {
    return Rows.count("SELECT COUNT(*) FROM envelope_replaceable WHERE sender = ?", sender.id());
  }
}
