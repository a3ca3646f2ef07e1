package io.restante.test.record;

import static io.restante.test.record.RestCollection.keysOf;
import static io.restante.test.record.RestCollection.revision;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.OwnResources;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expired records. The timer is suspended, so that their rows stay until a test removes them. */
@ExtendWith(OwnResources.class)
record RecordExpiryIT(RestCollection stock) {
  static final String TIMER = "delete expired records";

  @BeforeAll
  static void suspendTimer() {
    Timers.suspend(TestServer.management(), TIMER);
  }

  @AfterAll
  static void activateTimer() {
    Timers.activate(TestServer.management(), TIMER);
  }

  @AfterEach
  void resetClock() {
    StoppedClock.release();
    TestServer.resetClock();
  }

  @Test
  void eachWriteSetsTheExpiryFromItsOwnTtlOrThatOfTheCollection() {
    stock.write("lamp", 1, 600).expect(201);
    assertThat(lifeOf("lamp")).hasSeconds(600);
    stock.write("lamp", 1).expect(200);
    stock.put(Map.of("ttlSeconds", 300)).expect(200);
    assertThat(stock.read("lamp").expect(200).json().has("expiresAt")).isFalse();

    stock.write("lamp", 1, 900).expect(200);
    assertThat(lifeOf("lamp")).hasSeconds(900);
    stock.write("lamp", 1).expect(200);
    assertThat(lifeOf("lamp")).hasSeconds(300);
  }

  @Test
  void recordIsAbsentFromTheMillisecondOfItsExpiry() {
    long revision = revision(stock.write("lamp", 1, 60));
    stock.write("table", 1).expect(201);
    Instant expiry = Instant.parse(stock.read("lamp").text("expiresAt"));
    StoppedClock.at(expiry.minusMillis(1));
    stock.read("lamp").expect(200);
    assertThat(keysOf(stock.list("limit=1"))).containsExactly("lamp");

    StoppedClock.at(expiry);

    Refusals.require(stock.read("lamp"), 404, "NOT_FOUND");
    assertThat(keysOf(stock.list("limit=1"))).containsExactly("table");
    Refusals.require(stock.ifRevision(revision).write("lamp", 2), 409, "REVISION_CONFLICT");
    assertThat(revision(stock.ifAbsent().write("lamp", "longer").expect(201)))
        .isGreaterThan(revision);
    stock.requireRightCounters();
  }

  @ParameterizedTest
  @CsvSource({"maxRecords, 2", "maxBytes, 24"})
  void writeRemovesExpiredRecordsIfItNeedsTheirRoom(String limit, int value) {
    stock.put(Map.of(limit, value, "maxRecordBytes", 10, "ttlSeconds", 60)).expect(200);
    stock.writeAll(RestCollection.keys(2));
    stock.write("lamp", 1).expect(429);
    passAMinute();

    stock.write("lamp", 1).expect(201);

    stock.requireRightCounters();
  }

  @Test
  void largeWriteGetsTheRoomOfManyExpiredRecords() {
    stock.put(Map.of("maxBytes", 7_200, "maxRecordBytes", 7_200, "ttlSeconds", 60)).expect(200);
    stock.writeAll(RestCollection.keys(600));
    passAMinute();

    stock.write("lamp", "x".repeat(7_190)).expect(201);

    stock.requireRightCounters();
  }

  @Test
  void recordThatReplacedAnExpiredOneIsNotRemovedForRoom() {
    stock.put(Map.of("maxRecords", 2, "ttlSeconds", 60)).expect(200);
    stock.writeAll(List.of("a", "b"));
    passAMinute();

    stock.writeAll(List.of("a", "c"));

    assertThat(keysOf(stock.list(""))).containsExactly("a", "c");
    stock.requireRightCounters();
  }

  @Test
  void collectionWithOnlyExpiredRecordsIsDeletedWithoutForce() {
    stock.write("lamp", 1, 60).expect(201);
    passAMinute();

    stock.delete(false).expect(204);
  }

  @Test
  void timerRemovesOnlyExpiredRecords() {
    stock.write("forever", 1).expect(201);
    stock.put(Map.of("ttlSeconds", 60)).expect(200);
    stock.writeAll(RestCollection.keys(600));
    stock.write("k0000", "renewed", 3_600).expect(200);
    passAMinute();

    runTimerUntil(stock, 2);

    assertThat(keysOf(stock.list(""))).containsExactly("forever", "k0000");
    stock.requireRightCounters();
  }

  @Test
  void inconsistentCollectionIsReadableAndKeepsItsRowsUntilTheRepair(RestCollection other) {
    stock.write("expired", 1, 60).expect(201);
    stock.write("lamp", 1).expect(201);
    other.write("expired", 1, 60).expect(201);
    stock.rows().change("UPDATE collection SET record_count = 3 WHERE id = %d");
    stock
        .caller()
        .post("/admin/check", Map.of("domain", stock.domain(), "collectionPattern", "*"))
        .expect(200);
    passAMinute();

    runTimerUntil(other, 0);
    Timers.trigger("count inconsistent resources");

    await().until(() -> Metrics.of("restante_collection_inconsistent") > 0);
    assertThat(stock.get().text("inconsistent")).isEqualTo("true");
    assertThat(stock.counter("recordCount")).isEqualTo(3);
    stock.read("lamp").expect(200);
    assertThat(keysOf(stock.list(""))).containsExactly("lamp");

    stock
        .caller()
        .post("/admin/check/repair", Map.of("domain", stock.domain(), "collection", stock.name()))
        .expect(200);
    runTimerUntil(stock, 1);
  }

  private static void runTimerUntil(RestCollection collection, long records) {
    await()
        .untilAsserted(
            () -> {
              Timers.trigger(TIMER);
              assertThat(collection.counter("recordCount")).isEqualTo(records);
            });
  }

  private static void passAMinute() {
    TestServer.advanceClock(Duration.ofMinutes(1));
  }

  private Duration lifeOf(String key) {
    Reply read = stock.read(key).expect(200);
    return Duration.between(
        Instant.parse(read.text("updatedAt")), Instant.parse(read.text("expiresAt")));
  }
}
