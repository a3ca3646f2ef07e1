package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.overview.Rounds;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.retention.Changes;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator sees who fills a mailbox, and clears it. */
@ExtendWith(OwnResources.class)
@Tag("slow")
record SendersIT(TestDomain domain, RestMailbox mailbox, TestPrincipal sender) {

  @AfterEach
  void resetClock() {
    StoppedClock.release();
    TestServer.resetClock();
  }

  @Test
  void sendersComeLargestFirstAndOnlyAdministratorsGetNames() {
    String oldest = mailbox.as(sender).submit("n1").text("acceptedAt");
    mailbox.as(sender).submitAll(List.of("n2", "n3"));
    List<TestPrincipal> friends = List.of(domain.sender(), domain.sender());
    friends.forEach(friend -> mailbox.as(friend).submit("f", new byte[100]).expect(201));
    List<String> ids = friends.stream().map(TestPrincipal::id).sorted().toList();

    Reply first = mailbox.senders("limit=2").expect(200);
    Reply second = mailbox.senders("limit=2&cursor=" + first.text("nextCursor")).expect(200);

    assertThat(first.json().findValuesAsText("sender")).containsExactly(sender.id(), ids.get(0));
    assertThat(second.json().findValuesAsText("sender")).containsExactly(ids.get(1));
    assertThat(List.of(second.text("total"), second.text("hasMore"))).containsExactly("3", "false");
    assertThat(
            Stream.of("name", "pendingCount", "pendingBytes", "oldestAcceptedAt", "lastSequence")
                .map(field -> first.json().at("/senders/0/" + field).asText()))
        .containsExactly(
            domain.admin().get("/principals/" + sender.id()).text("name"), "3", "6", oldest, "3");
    JsonNode ofManager =
        mailbox.as(domain.principalWith("mailbox:manage")).senders("sort=pendingBytes").json();
    assertThat(ofManager.findValuesAsText("pendingBytes")).containsExactly("100", "100", "6");
    assertThat(ofManager.findValues("name")).isEmpty();
    mailbox.as(sender).senders("").expect(403);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/envelopes/count", "/envelopes", "/senders"})
  void senderMustBeAnIdInAnyCase(String route) {
    mailbox.as(sender).submit("m1").expect(201);
    String query = mailbox.path() + route + "?sender=";

    assertThat(domain.admin().get(query + "newsletter").expect(400).text("detail"))
        .contains("must be an id")
        .doesNotContain("newsletter");
    assertThat(domain.admin().get(query + sender.id().toUpperCase(Locale.ROOT)).expect(200).text())
        .containsAnyOf(sender.id(), "\"count\":1");
  }

  @Test
  void discardRunsInAuditedBatchesAndLeavesOthersAndLaterEnvelopes() {
    mailbox.submit("friend").expect(201);
    Changes.submit(mailbox.as(sender), "news", 600, Map.of());
    StoredBodies.of(mailbox).flip(3, 20);
    Refusals.requireInvalid(mailbox.discardOf(sender.id(), 0, 602), "throughSequence");

    Reply first = mailbox.discardOf(sender.id(), 0, 601).expect(200);
    mailbox.as(sender).submit("later").expect(201);
    Reply last =
        mailbox.discardOf(sender.id(), first.json().path("nextAfterSequence").asLong(), 601);

    assertThat(List.of(first, last))
        .map(batch -> batch.text("discarded") + " " + batch.text("hasMore"))
        .containsExactly("500 true", "100 false");
    assertThat(mailbox.pendingIds()).containsExactly("friend", "later");
    assertThat(mailbox.acknowledge(sender.id(), "news-1", "news-599"))
        .containsOnly("ALREADY_DISCARDED");
    assertThat(domain.audit("envelope.discard").findValuesAsText("detail"))
        .hasSize(2)
        .contains(
            "sender %s, discarded 100 among the sequences 502 to 601, reason POLICY_REJECTED"
                .formatted(sender.id()));
  }

  @ParameterizedTest
  @CsvSource({
    "maxPendingCount, 1",
    "maxPendingBytes, 1024",
    "maxPendingCountPerSender, 1",
    "maxPendingBytesPerSender, 1024"
  })
  void listAndOverviewNameTheLimitThatIsReached(String limit, int value) {
    String path = "/domains/" + domain.domain();
    mailbox.put(Map.of(limit, value)).expect(200);
    assertThat(domain.admin().get(path + "/mailboxes").json().findValues("nearLimit")).isEmpty();

    mailbox.submit("m1", new byte[1_000]).expect(201);

    assertThat(domain.admin().get(path + "/mailboxes").json().findValuesAsText("nearLimit"))
        .containsExactly(limit);
    assertThat(domain.admin().get(path + "/overview").json().findValuesAsText("code"))
        .contains(limit);
  }

  @ParameterizedTest
  @CsvSource({
    "maxPendingBytes, 3000, 6500, false",
    "maxPendingBytes, 3000, 7500, true",
    "maxPendingBytes, 9000, 4500, false",
    "maxPendingBytesPerSender, 3000, 6500, false",
    "maxPendingBytesPerSender, 3000, 7500, true"
  })
  void limitOfBytesIsNearIfTheLargestEnvelopeWouldNotFit(
      String limit, int largest, int used, boolean isNear) {
    String path = "/domains/" + domain.domain();
    mailbox.put(Map.of(limit, 10_000, "maxEnvelopeBytes", largest)).expect(200);

    for (String id : List.of("m1", "m2", "m3", "m4")) {
      mailbox.submit(id, new byte[used / 4]).expect(201);
    }

    assertThat(domain.admin().get(path + "/mailboxes").json().findValuesAsText("nearLimit"))
        .isEqualTo(isNear ? List.of(limit) : List.of());
    assertThat(domain.admin().get(path + "/overview").text().contains(limit)).isEqualTo(isNear);
  }

  @Test
  void receiverIsNotedOnceAMinuteAndOperatorsAreNot() {
    Instant start = TestServer.now().plusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
    StoppedClock.at(start);
    mailbox.as(sender).submitAll(List.of("m1", "m2"));
    mailbox.pull("content=false").expect(200);
    mailbox.discardOf(sender.id(), 0, 1).expect(200);
    assertThat(mailbox.get().json().has("receiverSeenAt")).isFalse();

    mailbox.pull("").expect(200);
    StoppedClock.at(start.plusSeconds(59));
    mailbox.pull("").expect(200);
    requireSeenAt(start);

    StoppedClock.at(start.plusSeconds(60));
    mailbox.acknowledge(sender.id(), "m2");
    requireSeenAt(start.plusSeconds(60));
  }

  @Test
  void expiredEnvelopesAreCountedAndNotChartedAsFinalized() {
    String metric = "restante_mailbox_expired_envelopes_total";
    Instant first = Rounds.begin();
    Changes.submit(mailbox, "m", 3, Map.of("ttlSeconds", 60));
    mailbox.drain(1).expect(200);
    double before = Metrics.of(metric);

    Rounds.runAfter(Duration.ofMinutes(2));
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> mailbox.counter("expiredCount") == 2 && Metrics.of(metric) >= before + 2);
    Rounds.next();

    JsonNode samples =
        domain.admin().get(mailbox.path() + "/samples?from=" + first).expect(200).json();
    assertThat(
            Stream.of("sent", "finished", "expired")
                .map(
                    series -> samples.path(series).valueStream().mapToLong(JsonNode::asLong).sum()))
        .containsExactly(3L, 1L, 2L);
  }

  private void requireSeenAt(Instant time) {
    assertThat(Instant.parse(mailbox.get().text("receiverSeenAt"))).isEqualTo(time);
    Timers.trigger("store when receivers were seen");
    String stored =
        "SELECT COUNT(*) FROM mailbox_receiver r JOIN mailbox m ON m.id = r.mailbox_id"
            + " WHERE m.name = ? AND r.seen_at = ?";
    LocalDateTime utc = LocalDateTime.ofInstant(time, ZoneOffset.UTC);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Rows.count(stored, mailbox.name(), utc) == 1);
  }
}
