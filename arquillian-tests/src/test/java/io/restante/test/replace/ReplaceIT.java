package io.restante.test.replace;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Steps;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RowsRead;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import io.restante.test.subqueue.Sends;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message replaces the waiting one with its key. */
@ExtendWith(OwnResources.class)
record ReplaceIT(TestDomain domain, RestQueue queue) {
  private static final Map<String, String> KEY = Map.of("replaceKey", "product-17");

  @Test
  void newMessageGoesToTheEndAndARepetitionReplacesNothing() {
    assertThat(queue.enqueue("old", KEY).expect(201).json().has("replaced")).isFalse();
    queue.enqueue("other").expect(201);

    assertThat(replaced(queue.enqueue("new", KEY))).containsExactly("old");
    assertThat(queue.enqueue("old", KEY).expect(200).text("state")).isEqualTo("CANCELLED");

    assertThat(queue.inspect("old").text("reason")).isEqualTo("REPLACED");
    assertThat(queue.inspect("new").text("replaceKey")).isEqualTo("product-17");
    assertThat(queue.drain()).containsExactly("other", "new");
  }

  @Test
  void oneRequestMayReplaceItsOwnMessagesInAFullQueue() {
    queue.put(Map.of("maxStoredMessages", 2)).expect(200);

    Sends.all(queue, "m", 100, i -> Map.of("replaceKey", "k" + i % 2));

    queue.enqueue("third", KEY).expect(429);
    assertThat(Steps.faults(queue)).isEmpty();
    assertThat(queue.drain()).containsExactly("m98", "m99");
  }

  @Test
  void laterItemOfABatchWaitsForARefusedOneWithItsKey() {
    queue.put(Map.of("maxStoredBytes", 1_000, "payloadLimitBytes", 1_000)).expect(200);
    queue.enqueue("fills", Map.of("payload", "x".repeat(600))).expect(201);
    Map<String, ?> batch =
        Map.of("items", List.of(version("v1", "x".repeat(600)), version("v2", "x")));
    String path = "/domains/" + domain.domain() + "/messages";

    queue.caller().post(path, batch).expect(200);
    queue.settle("ack", queue.take()).expect(200);
    queue.caller().post(path, batch).expect(200);

    assertThat(queue.drain()).containsExactly("v2");
  }

  private Map<String, ?> version(String id, String payload) {
    return RestQueue.message(
        id, Map.of("queue", queue.name(), "replaceKey", "k", "payload", payload));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ofTwoLeasedMessagesOnlyTheNewerOneReturns(boolean isOlderFirst) {
    queue.enqueue("old", KEY).expect(201);
    RestQueue.Given older = queue.take();
    assertThat(replaced(queue.enqueue("new", KEY))).isEmpty();
    RestQueue.Given newer = queue.take();

    queue.settle("release", isOlderFirst ? older : newer, isOlderFirst ? newer : older).expect(200);

    assertThat(queue.drain()).containsExactly("new");
    assertThat(Steps.faults(queue)).isEmpty();
  }

  @Test
  void onlyASenderThatMayCancelReplacesTheMessagesOfOthers() {
    RestQueue first = queue.as(domain.principalWith("queue:enqueue"));
    first.enqueue("a1", KEY).expect(201);

    assertThat(replaced(queue.as(domain.principalWith("queue:enqueue")).enqueue("b", KEY)))
        .isEmpty();
    assertThat(replaced(first.enqueue("a2", KEY))).containsExactly("a1");
    assertThat(
            replaced(
                queue.as(domain.principalWith("queue:enqueue", "queue:cancel")).enqueue("c", KEY)))
        .containsExactly("b", "a2");
  }

  @Test
  void debounceEndsAtTheLimitOfItsChain() {
    queue.put(Map.of("maxReplaceDelaySeconds", 60)).expect(200);
    Map<String, ?> late = Map.of("replaceKey", "k", "notBefore", "2999-01-01T00:00:00Z");
    Instant first = Instant.parse(queue.enqueue("1", late).text("enqueuedAt"));
    queue.enqueue("2", late).expect(201);
    queue.enqueue("3", late).expect(201);

    assertThat(Instant.parse(queue.inspect("3").text("notBefore")))
        .isEqualTo(first.plusSeconds(60));
  }

  @Test
  void keyThatCannotWorkIsRefusedWithItsCause() {
    RestQueue strict = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    strict.enqueue("1", Map.of("replaceKey", "k", "orderingKey", "a")).expect(201);

    assertThat(
            strict.enqueue("2", Map.of("replaceKey", "k", "orderingKey", "b")).expect(409).text())
        .contains("another orderingKey");
    assertThat(queue.enqueue("3", Map.of("replaceKey", "")).expect(400).text())
        .contains("replaceKey");
  }

  @Test
  void repairRestoresTheKeys() {
    queue.enqueue("old", KEY).expect(201);
    Rows.change("DELETE FROM queue_replaceable WHERE queue_id = ?", id(queue));
    assertThat(Steps.faults(queue)).hasSize(1);

    repair(queue);

    assertThat(replaced(queue.enqueue("new", KEY))).containsExactly("old");
  }

  @Test
  @Tag("slow")
  void keyHasAtMostAHundredWaitingMessages() {
    for (int i = 0; i < 100; i++) {
      queue.as(domain.principalWith("queue:enqueue")).enqueue("m" + i, KEY).expect(201);
    }

    assertThat(
            queue.as(domain.principalWith("queue:enqueue")).enqueue("more", KEY).expect(429).text())
        .contains("other senders");
    assertThat(replaced(queue.enqueue("all", KEY))).hasSize(100);
  }

  /** Both queues exist at once, because they share the depth of the tables' trees. */
  @Test
  @Tag("slow")
  void replacementReadsAsManyPagesWithAMillionWaitingMessagesAsWithTen() {
    RestQueue large = RestQueue.in(domain, Map.of("maxStoredMessages", 2_000_000));
    copyFirstMessage(large, 1_000_000, true);
    copyFirstMessage(queue, 10, true);

    // The counter includes the database's own work on the new rows, so the lowest values count.
    long[] least = {Long.MAX_VALUE, Long.MAX_VALUE};
    Random random = new Random(1);
    Application.patiently()
        .untilAsserted(
            () -> {
              for (int i = 0; i < 20; i++) {
                least[0] =
                    Math.min(least[0], pagesOfAReplacement(large, 1 + random.nextInt(1_000_000)));
                least[1] = Math.min(least[1], pagesOfAReplacement(queue, 1 + random.nextInt(10)));
              }
              assertThat(least[1]).isLessThan(100);
              assertThat(least[0]).isLessThanOrEqualTo(least[1] * 11 / 10);
            });

    System.out.printf(
        "Pages of a replacement: %d among a million, %d among ten%n", least[0], least[1]);
    for (String table : List.of("queue_replaceable", "queue_body", "queue_message")) {
      Rows.change("DELETE FROM " + table + " WHERE queue_id = ?", id(large));
    }
    large.delete(true).expect(204);
    // Other tests count pages, too, so the purge of these rows must be over.
    AtomicLong pages = new AtomicLong();
    Application.patiently()
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> Rows.pagesRead() - pages.getAndSet(Rows.pagesRead()) < 100_000);
  }

  @Test
  @Tag("slow")
  void receiveDoesNotReadAllMessagesThatWereReplacedWhileNoConsumerRan() {
    Timers.suspendScans();
    try {
      copyFirstMessage(queue, 150_000, false);
      queue.enqueue("last", KEY).expect(201);

      Rows.forgetQueues();
      long before = RowsRead.ofTable("queue_message");

      assertThat(queue.drain()).containsExactly("first", "last");

      assertThat(RowsRead.ofTable("queue_message") - before).isLessThan(20_000);
    } finally {
      Timers.activateScans();
    }
    queue.delete(true).expect(204);
  }

  /**
   * Fills a queue by SQL, with messages that wait or are replaced. Their bodies cannot be
   * decrypted.
   */
  private static void copyFirstMessage(RestQueue queue, int messages, boolean wait) {
    queue.enqueue("first", Map.of("replaceKey", "k1")).expect(201);
    long id = id(queue);
    String same =
        Rows.columns("queue_message", "sequence", "place", "message_id", "replace_key", "state");
    Rows.change(
        "INSERT INTO queue_message (sequence, place, message_id, replace_key, state, %1$s) SELECT seq, seq, seq, CONCAT('k', seq), ?, %1$s FROM (SELECT * FROM queue_message WHERE queue_id = ? LIMIT 1) m, seq_2_to_%2$d"
            .formatted(same, messages),
        wait ? 1 : 5,
        id);
    if (wait) {
      Rows.change(
          "INSERT INTO queue_body (queue_id, sequence, encryption_key, body) SELECT queue_id, seq, encryption_key, 'x' FROM (SELECT * FROM queue_body WHERE queue_id = ? LIMIT 1) b, seq_2_to_"
              + messages,
          id);
      Rows.change(
          "INSERT INTO queue_replaceable SELECT queue_id, replace_key, replace_sender, '', sequence FROM queue_message WHERE queue_id = ? AND sequence > 1",
          id);
    }
    int stored = wait ? messages : 1;
    Rows.change(
        "UPDATE queue_counter SET stored_messages = ?, ready_messages = ?, stored_bytes = stored_bytes * ?, next_sequence = ?, stamp = 1, counted_stamp = 1 WHERE queue_id = ?",
        stored,
        stored,
        stored,
        messages + 1,
        id);
  }

  private static long pagesOfAReplacement(RestQueue queue, int key) {
    long before = Rows.pagesRead();
    assertThat(replaced(queue.enqueue(TestDomain.unique("m"), Map.of("replaceKey", "k" + key))))
        .hasSize(1);
    return Rows.pagesRead() - before;
  }

  private static void repair(RestQueue queue) {
    queue
        .caller()
        .post("/admin/check/repair", Map.of("domain", queue.domain(), "queue", queue.name()))
        .expect(200);
  }

  private static long id(RestQueue queue) {
    return Rows.count("SELECT id FROM queue WHERE name = ?", queue.name());
  }

  private static List<String> replaced(Reply reply) {
    List<String> ids = new ArrayList<>();
    reply.expect(201).json().path("replaced").forEach(id -> ids.add(id.asText()));
    return ids;
  }
}
