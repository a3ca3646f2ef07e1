package io.restante.test.commit;

import static io.restante.test.commit.Steps.COMMITTED;
import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.HeldQueue;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A send at the commit goes to the intake, and a batch takes it in. */
@Tag("slow")
class IntakeIT extends OnSharedServer {
  private static final Map<String, Integer> SMALL = Map.of("maxStoredMessages", 10);

  @Test
  void messagesOfOneSenderKeepTheirOrderOnEachWay() {
    RestQueue queue = queue(Map.of());
    List<String> sent = new ArrayList<>();

    for (int i = 0; i < 20; i++) {
      steps.commit(new Step().send(queue, "a" + i).send(queue, "b" + i));
      queue.enqueue("c" + i, Map.of("payload", "c" + i)).expect(201);
      steps.commit(new Step().send(queue, "d" + i));
      steps.commit(
          new Step()
              .send(queue, Map.of("messageId", "e" + i, "payload", "e" + i))
              .send(queue, "f" + i));
      for (char letter : "abcdef".toCharArray()) {
        sent.add(letter + String.valueOf(i));
      }
    }

    assertThat(Steps.takeAll(queue)).isEqualTo(sent);
  }

  @Test
  void lateCommitOfAnEarlyNumberIsFound() {
    RestQueue queue = queue(Map.of());
    Supplier<Steps.Outcome> late = steps.hang(new Step().send(queue, "late"));
    steps.commit(new Step().send(queue, "quick"));
    assertThat(Steps.takeAll(queue)).containsExactly("quick");

    assertThat(late.get().code()).isEqualTo(COMMITTED);

    assertThat(Steps.takeAll(queue)).containsExactly("late");
  }

  @Test
  void messageKeepsItsTimesAndItsSubqueue() {
    RestQueue queue = queue(Map.of());
    String later = TestServer.now().plusSeconds(3_600).truncatedTo(ChronoUnit.SECONDS).toString();
    long unlocked = steps.writes(false);

    List<String> ids =
        steps.commit(
            new Step()
                .send(queue, Map.of("payload", "usual", "expiresAt", later))
                .send(queue, Map.of("payload", "delayed", "notBefore", later))
                .send(queue, Map.of("payload", "urgent", "priority", 9, "fairnessKey", "tenant")));

    assertThat(steps.writes(false)).isEqualTo(unlocked + 3);
    assertThat(Steps.takeAll(queue)).containsExactly("urgent", "usual");
    assertThat(Instant.parse(queue.inspect(ids.get(0)).text("expiresAt"))).isEqualTo(later);
    assertThat(Instant.parse(queue.inspect(ids.get(1)).text("notBefore"))).isEqualTo(later);
    assertThat(queue.inspect(ids.get(2)).text("fairnessKey")).isEqualTo("tenant");
    assertThat(Steps.faults(queue)).isEmpty();
  }

  @Test
  void chosenIdAndStrictOrderTakeTheLock() {
    RestQueue queue = queue(Map.of());
    RestQueue strict = queue(Map.of("ordering", "STRICT_PER_KEY"));
    Map<String, String> chosen = Map.of("messageId", "chosen", "payload", "one");
    long unlocked = steps.writes(false);

    steps.commit(new Step().send(queue, chosen));
    steps.commit(new Step().send(queue, chosen));
    steps.commit(new Step().send(strict, Map.of("payload", "keyed", "orderingKey", "k")));

    assertThat(steps.run(new Step().send(queue, Map.of("messageId", "chosen", "payload", "other"))))
        .isEqualTo("CONFLICT");
    assertThat(steps.run(new Step().send(strict, "without a key"))).isEqualTo("VALIDATION_FAILED");
    assertThat(steps.writes(false)).isEqualTo(unlocked);
    assertThat(Steps.takeAll(queue)).containsExactly("one");
    assertThat(Steps.takeAll(strict)).containsExactly("keyed");
  }

  @Test
  void sendsOfAnApplicationFollowMessageGroups() {
    RestQueue queue = queue(Map.of());
    queue.put(Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true)).expect(200);

    steps.commit(
        new Step()
            .send(
                queue,
                Map.of("payload", "later", "orderingKey", "k", "notBefore", "2999-01-01T00:00:00Z"))
            .send(queue, Map.of("payload", "keyed", "orderingKey", "k")));
    steps.commit(new Step().send(queue, "free"));

    assertThat(Steps.takeAll(queue)).containsExactly("keyed", "free");
    assertThat(Steps.faults(queue)).isEmpty();
  }

  @Test
  void withMessageGroupsOnlyASendWithAKeyTakesTheLock() {
    RestQueue queue = queue(Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true));
    long locked = steps.writes(true);

    Supplier<Steps.Outcome> late = steps.hang(new Step().send(queue, "late"));
    steps.commit(new Step().send(queue, "first").send(queue, "second"));
    assertThat(steps.writes(true)).isEqualTo(locked);
    steps.commit(
        new Step()
            .send(queue, "third")
            .send(queue, Map.of("payload", "keyed", "orderingKey", "k")));

    assertThat(steps.writes(true)).isEqualTo(locked + 2);
    assertThat(late.get().code()).isEqualTo(COMMITTED);
    assertThat(Steps.takeAll(queue)).containsExactly("first", "second", "third", "keyed", "late");
    assertThat(Steps.faults(queue)).isEmpty();
  }

  @Test
  void queueWithMessageGroupsGetsRoomForTheRestOfItsIntake() {
    RestQueue queue =
        queue(Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true, "maxStoredMessages", 10));
    String id = steps.leaveInIntake(queue, Map.of("payload", "rest"));

    queue.put(Map.of("maxStoredMessages", 20)).expect(200);

    assertThat(queue.drain()).hasSize(11).endsWith(id);
  }

  @Test
  void generatedIdIsTakenForOtherSendsAndNoMessageIsLost() {
    RestQueue queue = queue(Map.of());
    String id = steps.commit(new Step().send(queue, "first")).get(0);
    assertThat(queue.enqueue(id, Map.of("payload", "other")).code()).isEqualTo("CONFLICT");

    steps.commit(new Step().send(queue, "same").reuseId(queue, "same"));
    steps.commit(new Step().send(queue, "generated").reuseId(queue, "reused"));

    assertThat(Steps.takeAll(queue)).containsExactly("first", "same", "reused", "generated");
  }

  @Test
  void changeOfThePolicyHoldsForTheNextCommit() {
    RestQueue queue = queue(Map.of());
    steps.commit(new Step().send(queue, "x".repeat(100)));

    queue.put(Map.of("payloadLimitBytes", 50)).expect(200);

    assertThat(steps.run(new Step().send(queue, "x".repeat(100)))).isEqualTo("VALIDATION_FAILED");
  }

  @Test
  void deleteWaitsForASendThatCommitsAndOtherSendersDoNot() {
    RestQueue queue = queue(Map.of());
    Supplier<Steps.Outcome> commit = steps.hang(new Step().send(queue, "first"));
    CompletableFuture<Reply> delete = CompletableFuture.supplyAsync(() -> queue.delete(false));
    patiently()
        .until(
            () ->
                Rows.count(
                        "SELECT COUNT(*) FROM information_schema.processlist WHERE time_ms > 100 AND info LIKE 'UPDATE queue_gate%'")
                    > 0);

    steps.commit(new Step().send(queue, "second"));
    assertThat(Steps.takeAll(queue)).containsExactly("second");
    assertThat(commit.get().code()).isEqualTo(COMMITTED);

    assertThat(delete.join().code()).isEqualTo("CONFLICT");
    assertThat(Steps.takeAll(queue)).containsExactly("first");
    long gates = Rows.count("SELECT COUNT(*) FROM queue_gate");
    queue.delete(false).expect(204);
    assertThat(Rows.count("SELECT COUNT(*) FROM queue_gate")).isEqualTo(gates - 1);
  }

  @Test
  void fiftyTransactionsSendToAQueueWithRoomForTwenty() {
    RestQueue queue = queue(Map.of("maxStoredMessages", 20));
    List<String> texts = IntStream.range(0, 50).mapToObj(i -> "m" + i).toList();
    List<Supplier<Steps.Outcome>> slow =
        texts.subList(0, 5).stream().map(text -> steps.hang(new Step().send(queue, text))).toList();

    List<Steps.Outcome> quick =
        steps
            .startAll(
                texts.subList(5, 50).stream().map(text -> new Step().send(queue, text)).toList())
            .join();
    List<String> codes =
        Stream.concat(slow.stream().map(Supplier::get), quick.stream())
            .map(Steps.Outcome::code)
            .toList();

    List<String> committed =
        IntStream.range(0, 50)
            .filter(i -> codes.get(i).equals(COMMITTED))
            .mapToObj(texts::get)
            .toList();
    assertThat(codes).containsOnly(COMMITTED, "RESOURCE_EXHAUSTED");
    assertThat(committed).hasSizeBetween(25, 38);
    assertThat(steps.run(new Step().send(queue, "further"))).isEqualTo("RESOURCE_EXHAUSTED");
    assertThat(queue.enqueue("further").code()).isEqualTo("RESOURCE_EXHAUSTED");
    assertThat(queue.counter("readyMessages")).isEqualTo(committed.size());
    List<String> delivered = new ArrayList<>();
    while (delivered.size() < committed.size()) {
      Given message = queue.take();
      assertThat(queue.counter("storedMessages")).isLessThanOrEqualTo(20);
      delivered.add(message.payload().asText());
      queue.result("ack", message);
    }
    assertThat(delivered).containsExactlyInAnyOrderElementsOf(committed);
    assertThat(Steps.takeAll(queue)).isEmpty();
  }

  @Test
  void messageWaitsInTheIntakeOfAFullQueue() {
    RestQueue queue = queue(SMALL);
    String id = steps.leaveInIntake(queue, Map.of("payload", "x".repeat(500)));

    assertThat(queue.inspect(id).json().at("/notDeliverable/limit").asText())
        .isEqualTo("maxStoredMessages");
    assertThat(queue.act("cancel", id).code()).isEqualTo("CONFLICT");
    assertThat(queue.put(Map.of("maxInFlightBytes", 400, "payloadLimitBytes", 400)).text())
        .contains("waits in the intake");
    assertThat(Steps.faults(queue)).isEmpty();

    queue.put(Map.of("maxStoredMessages", 11)).expect(200);

    patiently().until(() -> inIntake(queue) == 0);
    assertThat(queue.counter("storedMessages")).isEqualTo(11);
  }

  @Test
  void purgeCancelsTheMessagesOfTheIntakeAlsoWithoutRoom() {
    RestQueue queue = queue(SMALL);
    String id = steps.leaveInIntake(queue, Map.of("payload", 1));
    assertThat(RestQueue.deliveries(queue.receive(Map.of("maxMessages", 100)))).hasSize(10);

    Reply purge =
        queue.caller().post(queue.path() + "/purge", Map.of("before", TestServer.now().toString()));

    assertThat(purge.expect(200).json().path("purged").asInt()).isOne();
    assertThat(queue.state(id)).isEqualTo("CANCELLED");
    assertThat(inIntake(queue)).isZero();
    QueueBooks.requireRight(queue);
  }

  @Test
  void messageOfTheIntakeIsNewerThanEachSequence() {
    RestQueue queue = queue(SMALL);
    String id = steps.leaveInIntake(queue, Map.of("payload", 1));
    long through = queue.counter("lastSequence");

    Reply deletion = queue.caller().delete(queue.path() + "?force=true&through=" + through);
    Reply purge = queue.caller().post(queue.path() + "/purge", Map.of("through", through));

    assertThat(deletion.code()).isEqualTo("REVISION_CONFLICT");
    assertThat(purge.expect(200).json().path("purged").asInt()).isEqualTo(10);
    assertThat(queue.state(id)).isEqualTo("READY");
  }

  @Test
  void messageThatExpiresInTheIntakeIsNotDelivered() {
    RestQueue queue = queue(SMALL);
    String id =
        steps.leaveInIntake(
            queue,
            Map.of("payload", "late", "expiresAt", TestServer.now().plusSeconds(600).toString()));
    TestServer.advanceClock(Duration.ofMinutes(11));

    assertThat(Steps.takeAll(queue)).hasSize(10).doesNotContain("late");

    assertThat(queue.state(id)).isEqualTo("EXPIRED");
    QueueBooks.requireRight(queue);
  }

  @Test
  void checkFindsRowsThatNoBatchWouldFindAndARepairTakesThemIn() {
    RestQueue queue = queue(SMALL);
    String id = steps.leaveInIntake(queue, Map.of("payload", "lost"));
    Rows.change("UPDATE queue_intake SET epoch = 7 WHERE message_id = ?", id);
    assertThat(Steps.faults(queue)).hasSize(1);

    queue
        .caller()
        .post("/admin/check/repair", Map.of("domain", queue.domain(), "queue", queue.name()))
        .expect(200);

    assertThat(Steps.takeAll(queue)).hasSize(11).endsWith("lost");
  }

  @Test
  @SuppressWarnings("try") // The lock keeps the rows in the intake.
  void intakeAndTransactionHaveLimits() throws SQLException {
    RestQueue queue = queue(Map.of("payloadLimitBytes", 1 << 20));
    String large = "x".repeat(1_000_000);
    long locked = steps.writes(true);
    CompletableFuture<Steps.Outcome> beyond;
    try (HeldQueue held = new HeldQueue(queue)) {
      steps.commit(new Step().send(queue, Map.of("payload", large, "times", 9)));
      steps.commit(new Step().send(queue, Map.of("payload", "small", "times", 991)));
      beyond = steps.start(new Step().send(queue, "beyond"));
      patiently().until(() -> steps.writes(true) == locked + 1);
      assertThat(inIntake(queue)).isEqualTo(1_000);
    }

    assertThat(beyond.join().code()).isEqualTo(COMMITTED);
    List<String> all = Steps.takeAll(queue);
    assertThat(all.size()).isEqualTo(1_001);
    assertThat(all.subList(0, 9).stream().allMatch(large::equals)).isTrue();
    assertThat(all.get(1_000)).isEqualTo("beyond");
    assertThat(steps.run(new Step().send(queue, Map.of("payload", large, "times", 70))))
        .isEqualTo("RESOURCE_EXHAUSTED");
  }

  /** Galera does not replicate the lock by which a sender keeps the epoch from ending. */
  @Test
  void rowThatIsCommittedAfterTheEndOfItsEpochIsTakenIn() {
    RestQueue queue = queue(SMALL);
    String id = steps.leaveInIntake(queue, Map.of("payload", "late"));
    Rows.change(
        "UPDATE queue_gate g JOIN queue q ON q.id = g.queue_id SET g.epoch = g.epoch + 1"
            + " WHERE q.name = ?",
        queue.name());

    patiently().atMost(Duration.ofSeconds(40)).until(() -> queue.drain().contains(id));

    assertThat(Steps.faults(queue)).isEmpty();
  }
}
