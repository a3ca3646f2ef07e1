package io.restante.test.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.queue.administration.QueueDescription;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The history of resources. */
@ExtendWith(OwnResources.class)
record SamplesIT(TestDomain domain) {
  @Test
  void stepsHaveWhatHappenedAndTheValuesAtTheirEnds() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1, "maxLeaseSeconds", 600));
    Instant first = Rounds.begin();
    queue.enqueueAll(List.of("m1", "m2", "m3"));
    queue.result("ack", queue.take());
    queue.result("nack", queue.take());
    Rounds.next();
    JsonNode listed = domain.admin().get(path("/queues")).json().at("/queues/0");
    queue.result("ack", queue.take());
    Rounds.next();
    Rounds.runAfter(Duration.ofMinutes(2));

    JsonNode samples = samples(queue.path(), first);
    assertThat(samples.path("stepSeconds").asInt()).isEqualTo(60);
    assertThat(Instant.parse(samples.at("/at/0").asText())).isEqualTo(first);
    assertThat(values(samples, "sent")).containsExactly(0L, 3L, 0L, 0L, 0L);
    assertThat(values(samples, "leased")).containsExactly(0L, 2L, 1L, 0L, 0L);
    assertThat(values(samples, "finished")).containsExactly(0L, 1L, 1L, 0L, 0L);
    assertThat(values(samples, "parked")).containsExactly(0L, 1L, 0L, 0L, 0L);
    assertThat(values(samples, "stored")).containsExactly(0L, 2L, 1L, 1L, 1L);
    assertThat(values(samples, "dead")).containsExactly(0L, 1L, 1L, 1L, 1L);
    assertThat(values(samples, "oldestSeconds").get(1)).isBetween(10L, 90L);
    assertThat(values(samples, "oldestSeconds").subList(2, 5)).containsOnly(0L);
    assertThat(listed.path("sentPerMinute").asLong()).isEqualTo(3);
    assertThat(listed.path("finishedPerMinute").asLong()).isEqualTo(1);
    assertThat(listed.path("oldestSeconds").asLong())
        .isEqualTo(values(samples, "oldestSeconds").get(1));
    assertThat(domain.admin().get(path("/queues")).json().at("/queues/0").has("oldestSeconds"))
        .isFalse();
    for (Duration range : List.of(Duration.ofDays(3), Duration.ofDays(30))) {
      JsonNode longer = samples(queue.path(), TestServer.now().minus(range));
      assertThat(longer.path("stepSeconds").asInt()).isEqualTo(range.toDays() == 3 ? 900 : 3_600);
      assertThat(sum(longer, "sent")).isEqualTo(3);
      assertThat(values(longer, "stored")).last().isEqualTo(1L);
    }
    assertThat(
            values(
                domain.admin().get(queue.path() + "/samples?to=" + first.plusSeconds(60)).json(),
                "stored"))
        .containsExactly(0L, 2L);
  }

  @Test
  @Tag("slow")
  void expiredMessagesStillCountAsFinishedAndAreAFindingForAnHour() {
    RestQueue queue = RestQueue.in(domain, Map.of("defaultTtlSeconds", 1));
    Instant first = Rounds.begin();
    queue.enqueueAll(List.of("m1", "m2"));
    TestServer.advanceClock(Duration.ofSeconds(2));
    assertThat(queue.drain()).isEmpty();
    Rounds.next();

    assertThat(step(queue.path(), first))
        .containsEntry("expired", 2L)
        .containsEntry("finished", 2L);
    assertThat(queue.finding("EXPIRED").path("count").asInt()).isEqualTo(2);
    Rounds.runAfter(Duration.ofMinutes(61));
    assertThat(queue.finding("EXPIRED")).isEmpty();
  }

  @Test
  @Tag("slow")
  void eachKindHasItsValuesAndADomainHasTheSumsOfItsQueues() {
    RestQueue kept = RestQueue.in(domain, Map.of());
    RestQueue deleted = RestQueue.in(domain, Map.of());
    RestMailbox mailbox = domain.mailbox();
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 1));
    Instant first = Rounds.begin();
    kept.enqueueAll(List.of("m1", "m2"));
    deleted.enqueueAll(List.of("m1", "m2", "m3"));
    mailbox.submitAll(List.of("m1", "m2"));
    mailbox.drain(1).expect(200);
    group.publish("e1", "e2", "e3", "e4");
    group.result("ack", group.lease(1).get(0));
    group.result("nack", group.lease(1).get(0));
    Rounds.next();
    deleted.delete(true).expect(204);
    kept.enqueue("m3").expect(201);
    Rounds.next();

    assertThat(values(samples(path(""), first), "sent")).containsExactly(0L, 5L, 1L);
    assertThat(values(samples(path(""), first), "stored")).containsExactly(0L, 5L, 3L);
    assertThat(step(mailbox.path(), first))
        .isEqualTo(Map.of("sent", 2L, "finished", 1L, "expired", 0L, "stored", 1L));
    assertThat(step(topic.path(), first))
        .isEqualTo(Map.of("sent", 4L, "finished", 0L, "stored", 4L));
    assertThat(step(group.path(), first))
        .isEqualTo(
            Map.of(
                "leased",
                2L,
                "finished",
                1L,
                "parked",
                1L,
                "dead",
                1L,
                "stored",
                group.get().json().at("/lag/events").asLong()));
  }

  @Test
  @Tag("slow")
  void ageOfAMessageBehindItsKeyIsThatOfTheSingleAnswer() {
    RestQueue queue =
        RestQueue.in(
            domain, Map.of("ordering", "STRICT_PER_KEY", "parkedHead", "BLOCK", "maxAttempts", 1));
    queue.enqueueOrdered("head", "k").expect(201);
    queue.enqueueOrdered("behind", "k").expect(201);
    queue.result("nack", queue.take());
    RestQueue.in(domain, Map.of());
    Rounds.begin();
    Rounds.runAfter(Duration.ofMinutes(10));

    JsonNode listed = domain.admin().get(path("/queues?sort=oldestSeconds&limit=1")).json();
    assertThat(listed.at("/queues/0/oldestSeconds").asLong())
        .isGreaterThan(590)
        .isCloseTo(queue.counter("oldestSeconds"), within(20L));
    assertThat(
            domain
                .admin()
                .get(
                    path("/queues?sort=oldestSeconds&cursor=" + listed.path("nextCursor").asText()))
                .json()
                .path("queues"))
        .hasSize(1);
  }

  @Test
  void ageIsFoundWithoutReadingTheScheduledMessages() throws SQLException {
    RestQueue queue = RestQueue.in(domain, Map.of());
    String later = TestServer.now().plusSeconds(3_600).toString();
    for (int i = 0; i < 30; i++) {
      queue.enqueue("later-" + i, Map.of("notBefore", later)).expect(201);
    }
    String age =
        new QueueDescription().source().counters().replace("?1", "TIMESTAMP '2100-01-01 00:00:00'")
            + " WHERE c.queue_id = "
            + Rows.count("SELECT id FROM queue WHERE name = ?", queue.name());

    queue.enqueue("now").expect(201);
    requireFewReads(age);
    queue.result("release", queue.take());
    requireFewReads(age);
  }

  private static void requireFewReads(String age) throws SQLException {
    assertThat(Rows.select(age).get(0).get("oldest_seconds")).isNotNull();
    try (Connection database = TestServer.openDatabase()) {
      assertThat(Rows.entriesRead(database, age)).isLessThan(15);
    }
  }

  @Test
  @Tag("slow")
  void mailboxThatIsCreatedAgainCountsOnlyItsOwnEnvelopes() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submitAll(List.of("m1", "m2"));
    mailbox.delete(true).expect(204);
    Instant first = Rounds.begin();

    mailbox.put(Map.of()).expect(201);
    mailbox.submit("m3").expect(201);
    Rounds.next();

    assertThat(sum(samples(mailbox.path(), first), "sent")).isOne();
  }

  @Test
  @Tag("slow")
  void restoreMakesNoJumpAndOldSamplesAreDeleted() {
    RestMailbox mailbox = domain.mailbox();
    Instant first = Rounds.begin();
    mailbox.submit("m1").expect(201);
    Rounds.next();
    RestClient.admin().post("/admin/restored", Map.of("skip", 1_000)).expect(200);
    Rounds.next();
    mailbox.submit("m2").expect(201);
    Rounds.next();
    assertThat(values(samples(mailbox.path(), first), "sent")).containsExactly(0L, 1L, 0L, 1L);

    long id = Rows.count("SELECT id FROM mailbox WHERE name = ?", mailbox.name());
    Rounds.runAfter(Duration.ofHours(4));
    assertThat(values(domain.admin().get(mailbox.path() + "/samples").json(), "stored"))
        .hasSize(180)
        .containsOnly(2L);
    mailbox.delete(true).expect(204);
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> {
              Timers.trigger("delete old samples");
              Timers.trigger("delete the samples of deleted resources");
              assertThat(
                      Rows.count(
                          "SELECT COUNT(*) FROM sample WHERE span = 1 AND kind = 3 AND subject = ?",
                          id))
                  .isZero();
              assertThat(
                      Rows.count(
                          "SELECT COUNT(*) FROM sample_counter WHERE kind = 3 AND subject = ?", id))
                  .isZero();
            });
    assertThat(
            Rows.count(
                "SELECT COUNT(*) FROM sample WHERE span = 15 AND kind = 3 AND subject = ?", id))
        .isPositive();
  }

  @Test
  @Tag("slow")
  void domainHasTheSumsOfItsMailboxesAlsoAfterADeletion() {
    RestMailbox kept = domain.mailbox();
    RestMailbox deleted = domain.mailbox();
    Instant first = Rounds.begin();
    kept.submitAll(List.of("m1", "m2"));
    deleted.submitAll(List.of("m1", "m2", "m3"));
    TestDomain.newDomain().mailbox().submit("foreign").expect(201);
    kept.drain(1).expect(200);
    Rounds.nextWithGauges();
    deleted.delete(true).expect(204);
    kept.submit("m3").expect(201);
    Rounds.nextWithGauges();
    Rounds.nextWithGauges();

    JsonNode sums =
        domain.admin().get(path("/samples?of=mailboxes/*&from=" + first)).expect(200).json();
    assertThat(values(sums, "sent")).containsExactly(0L, 5L, 1L, 0L);
    assertThat(values(sums, "finished")).containsExactly(0L, 1L, 0L, 0L);
    assertThat(values(sums, "stored")).containsExactly(0L, 4L, 2L, 2L);
  }

  @Test
  void rangeAndGrantsAreChecked() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestClient ofOne = domain.principal(domain.grant("queue:inspect", queue.resource())).client();
    RestClient ofAll = domain.principal(domain.grant("queue:manage", "queues/*")).client();
    Instant now = TestServer.now();

    ofOne.get(queue.path() + "/samples").expect(200);
    ofOne.get(path("/samples")).expect(404);
    ofAll.get(path("/samples")).expect(200);
    ofAll.get(path("/samples?of=mailboxes/*")).expect(404);
    domain
        .principal(domain.grant("mailbox:manage", "mailboxes/*"))
        .client()
        .get(path("/samples?of=mailboxes/*"))
        .expect(200);
    Refusals.requireInvalid(ofAll.get(path("/samples?of=topics/*")), "of");
    domain
        .principal(domain.grant("queue:enqueue", "*"))
        .client()
        .get(queue.path() + "/samples")
        .expect(403);
    Refusals.requireInvalid(
        ofAll.get(path("/samples?from=" + now.minus(Duration.ofDays(31)))), "from");
    Refusals.requireInvalid(ofAll.get(path("/samples?from=" + now + "&to=" + now)), "to");
    assertThat(ofAll.get(path("/samples?from=9999-12-31T00:00:00Z")).expect(200).json().path("at"))
        .isEmpty();
  }

  private String path(String below) {
    return "/domains/" + domain.domain() + below;
  }

  private JsonNode samples(String path, Instant from) {
    return domain.admin().get(path + "/samples?from=" + from).expect(200).json();
  }

  /** Returns the values of the second step. */
  private Map<String, Long> step(String path, Instant first) {
    return samples(path, first).properties().stream()
        .filter(field -> field.getValue().path(1).isNumber())
        .collect(Collectors.toMap(Map.Entry::getKey, field -> field.getValue().path(1).asLong()));
  }

  private static List<Long> values(JsonNode samples, String series) {
    return samples.path(series).valueStream().map(JsonNode::asLong).toList();
  }

  private static long sum(JsonNode samples, String series) {
    return values(samples, series).stream().mapToLong(Long::longValue).sum();
  }
}
