package io.restante.test.queue;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Steps;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Queues with {@code messageGroups}. The clock stands still and the timer is suspended, so only the
 * requests of a test apply due transitions.
 */
@Tag("slow")
class MessageGroupsIT {
  private static final String TIMER = "apply due transitions of messages";
  private static final Map<String, ?> GROUPS =
      Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true);

  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, GROUPS);
  private final Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
  private final Instant due = start.plusSeconds(10);

  @BeforeEach
  void stopTime() {
    Timers.suspend(TestServer.management(), TIMER);
    StoppedClock.at(start);
  }

  @AfterEach
  void requireConsistentQueue() {
    StoppedClock.release();
    Timers.activate(TestServer.management(), TIMER);
    QueueBooks.requireRight(queue);
    assertThat(Steps.faults(queue)).isEmpty();
  }

  @Test
  void delayedMessageJoinsTheEndOfItsGroupWhenItIsDue() {
    sendDelayed("delayed");
    send("first", "second");
    Given first = queue.take();
    assertThat(first.id()).isEqualTo("first");

    StoppedClock.at(due);
    send("after-its-time");

    assertThat(receive()).isEmpty();
    assertThat(queue.inspect("delayed").json().at("/notDeliverable/head").asText())
        .isEqualTo("first");
    queue.result("ack", first);
    assertThat(queue.drain()).containsExactly("second", "delayed", "after-its-time");
  }

  @Test
  void withoutTheSettingADelayedMessageBlocksItsKey() {
    queue.put(Map.of("messageGroups", false)).expect(200);
    sendDelayed("delayed");
    send("second");

    assertThat(receive()).isEmpty();
    queue.enqueue("no-key").expect(400);
  }

  @Test
  void messagesWithoutAKeyWaitForNoOther() {
    queue.put(Map.of("parkedHead", "BLOCK")).expect(200);
    queue.enqueue("delayed", Map.of("notBefore", due.toString())).expect(201);
    queue.enqueueAll(List.of("dead", "retried", "leased", "next", "last"));
    queue.result("nack", queue.take(), Map.of("final", true));
    queue.result("nack", queue.take());
    queue.take();

    assertThat(queue.inspect("last").json().has("notDeliverable")).isFalse();
    assertThat(receive()).containsExactly("next", "last");
  }

  @Test
  void retryKeepsItsPlaceAlsoAfterADelay() {
    sendDelayed("delayed");
    StoppedClock.at(due);
    send("second");

    assertThat(queue.result("nack", queue.take())).isEqualTo("SCHEDULED");

    assertThat(receive()).isEmpty();
    StoppedClock.at(due.plusSeconds(10));
    assertThat(queue.drain()).containsExactly("delayed", "second");
  }

  @Test
  void redriveWithADelayJoinsItsGroupWhenItIsDue() {
    send("redriven");
    queue.parkAll();
    String path = queue.path() + "/messages/redriven/redrive";
    queue
        .caller()
        .post(path, queue.withVersion("redriven", Map.of("notBefore", due.toString())))
        .expect(200);
    send("second");

    assertThat(queue.drain()).containsExactly("second");
    StoppedClock.at(due);
    assertThat(queue.drain()).containsExactly("redriven");
  }

  /**
   * More messages are due than one sweep takes. Some share their time, and between them are
   * messages without a key, whose timer covers a range.
   */
  @Test
  void manyDueMessagesJoinInTheOrderOfTheirTimes() {
    List<String> ids = IntStream.range(0, 600).mapToObj(i -> "m" + i).toList();
    List<Map<String, Object>> batch = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      // The first 300 share one time, and each of the others has its own.
      String time = due.plusMillis(Math.max(0, i - 299)).toString();
      batch.add(RestQueue.message(ids.get(i), Map.of("orderingKey", "k", "notBefore", time)));
      if (i % 10 == 9) {
        batch.add(
            RestQueue.message("free" + i, Map.of("notBefore", due.minusSeconds(1).toString())));
      }
      if (i % 50 == 49) {
        batch.forEach(message -> message.put("queue", queue.name()));
        queue
            .caller()
            .post("/domains/" + queue.domain() + "/messages", Map.of("items", batch))
            .expect(200);
        batch.clear();
      }
    }

    StoppedClock.at(due.plusSeconds(1));
    send("last");

    assertThat(
            Rows.texts(
                "SELECT m.message_id FROM queue_order o JOIN queue_message m USING (queue_id, sequence)"
                    + " WHERE o.queue_id = ? ORDER BY o.place",
                QueueRows.key(queue)))
        .hasSize(601)
        .startsWith(ids.toArray(String[]::new));
  }

  @Test
  void routesAndRedrivesGiveNoKeyToAMessageWithoutOne() {
    StoppedClock.release();
    RestQueue dead = RestQueue.in(domain, GROUPS);
    queue.put(Map.of("deadLetterQueue", dead.name())).expect(200);
    queue.enqueueAll(List.of("a", "b"));
    queue.parkAll();
    patiently().until(() -> dead.counter("storedMessages") == 2);
    assertThat(dead.caller().get(dead.path() + "/messages").expect(200).text())
        .doesNotContain("orderingKey");

    dead.awaitRedrive(dead.startRedrive(Map.of("max", 10, "toSource", true)).text("jobId"));

    assertThat(receive()).hasSize(2);
  }

  @Test
  void forwardNeedsNoKeysForSuchATargetAndPromisesNoneFromSuchASource() {
    StoppedClock.release();
    RestQueue source = RestQueue.in(domain, Map.of());
    source.enqueueAll(List.of("a", "b"));

    forward(queue, RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"))).expect(400);
    forward(source, queue).expect(201);

    patiently().until(() -> queue.counter("storedMessages") == 2);
    source.caller().delete(source.path() + "/forward").expect(204);
    assertThat(receive()).hasSize(2);
  }

  @Test
  void repairLeavesADelayedMessageOutsideAndFindsOneThatMissedItsGroup() {
    sendDelayed("delayed");
    sendDelayed("missed");
    queue.enqueue("free").expect(201);
    // This is the row that a build without the setting would leave.
    Rows.change(
        "UPDATE queue_message SET state = 1 WHERE queue_id = ? AND message_id = 'missed'",
        QueueRows.key(queue));
    assertThat(Steps.faults(queue)).isNotEmpty();

    queue
        .caller()
        .post("/admin/check/repair", Map.of("domain", queue.domain(), "queue", queue.name()))
        .expect(200);

    assertThat(queue.drain()).containsExactly("missed", "free");
    StoppedClock.at(due);
    assertThat(queue.drain()).containsExactly("delayed");
  }

  @Test
  void settingNeedsStrictOrderAndAnEmptyQueue() {
    StoppedClock.release();
    assertThat(queue.get().text("messageGroups")).isEqualTo("true");
    assertThat(queue.put(Map.of("ordering", "COMPETING")).expect(400).text("detail"))
        .contains("messageGroups");
    send("m");
    assertThat(queue.put(Map.of("messageGroups", false)).expect(409).text("detail"))
        .contains("messageGroups");
    queue.put(GROUPS).expect(200);
  }

  private static Reply forward(RestQueue from, RestQueue to) {
    return from.caller()
        .put(from.path() + "/forward", Map.of("domain", to.domain(), "queue", to.name()));
  }

  private void send(String... ids) {
    List.of(ids).forEach(id -> queue.enqueueOrdered(id, "k").expect(201));
  }

  private void sendDelayed(String id) {
    queue.enqueue(id, Map.of("orderingKey", "k", "notBefore", due.toString())).expect(201);
  }

  private List<String> receive() {
    return RestQueue.deliveries(queue.receive(Map.of("maxMessages", 10))).stream()
        .map(Given::id)
        .toList();
  }
}
