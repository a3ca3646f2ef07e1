package io.restante.test.queue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cost of a receive by correlation id, in pages of the database, and what its index stores. */
@Tag("slow")
class CorrelationIndexIT {
  private static final String PRUNING = "delete the correlation ids of finished messages";
  private static final int BATCH = 100;
  private static final int ROUNDS = 10;

  private final TestDomain domain = TestDomain.newDomain();

  /** Both queues are measured at the end, so that the indexes have the same height for both. */
  @Test
  void replyAmongAHundredThousandCostsAtMostTwiceThePagesOfOneAmongTen() {
    RestQueue few = withReplies(10);
    RestQueue many = withReplies(100_000);
    try {
      await().atMost(Duration.ofMinutes(3)).until(() -> isIndexed(many, 100_000));

      long amongFew = pagesOfAReceive(few);
      long amongMany = pagesOfAReceive(many);
      System.out.printf("Pages among 10 replies: %d. Among 100,000: %d%n", amongFew, amongMany);
      assertThat(amongMany).isLessThanOrEqualTo(2 * amongFew);
    } finally {
      many.caller().delete(many.path() + "?force=true").expect(204);
    }
  }

  @Test
  void dumpHasNoValueOfAHeader(@TempDir Path directory) throws IOException {
    RestQueue queue = withReplies(50);
    assertThat(take(queue, 7).id()).isEqualTo("reply-7");
    assertThat(rows(queue)).isEqualTo(50);

    TestServer.dumpDatabase(directory.resolve("dump"));

    try (Stream<String> lines = Files.lines(directory.resolve("dump"), ISO_8859_1)) {
      String hex = HexFormat.of().withUpperCase().formatHex(marker().getBytes(UTF_8));
      assertThat(lines.filter(line -> line.contains(marker()) || line.contains(hex)).count())
          .isZero();
    }
  }

  @Test
  void timerDeletesOnlyTheRowsOfFinishedMessages() {
    RestQueue queue = withReplies(50);
    queue.settle("ack", take(queue, 7)).expect(200);

    await()
        .until(
            () -> {
              Timers.trigger(PRUNING);
              return rows(queue) == 49;
            });

    assertThat(take(queue, 8).id()).isEqualTo("reply-8");
  }

  private RestQueue withReplies(int count) {
    RestQueue queue = RestQueue.in(domain, Map.of("maxStoredMessages", 200_000));
    for (int from = 0; from < count; from += BATCH) {
      List<Map<String, Object>> items =
          IntStream.range(from, Math.min(count, from + BATCH))
              .mapToObj(
                  i ->
                      RestQueue.message(
                          "reply-" + i, Map.of("queue", queue.name(), "headers", headers(i))))
              .toList();
      domain.admin().post("/domains/" + domain.domain() + "/messages", Map.of("items", items));
    }
    assertThat(queue.counter("storedMessages")).isEqualTo(count);
    return queue;
  }

  /** The first receives write the index. Each stops after 20 seconds. */
  private boolean isIndexed(RestQueue queue, int count) {
    queue.receive(selecting(-1)).expect(200);
    return rows(queue) == count;
  }

  /** Returns the least of several receives, because timers of the server read pages too. */
  private long pagesOfAReceive(RestQueue queue) {
    long least = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS; round++) {
      int id = 1_000_000 + round;
      queue.enqueue("mine-" + round, Map.of("headers", headers(id))).expect(201);
      long before = pagesRead();
      RestQueue.Given reply = take(queue, id);
      least = Math.min(least, pagesRead() - before);
      queue.settle("ack", reply).expect(200);
    }
    return least;
  }

  private RestQueue.Given take(RestQueue queue, int id) {
    return queue.take(selecting(id));
  }

  private Map<String, ?> selecting(int id) {
    return Map.of("selector", "JMSCorrelationID = '" + marker() + id + "'");
  }

  private Map<String, ?> headers(int id) {
    return Map.of("amqp.correlation-id", marker() + id);
  }

  private String marker() {
    return "secret-of-" + domain.domain();
  }

  private static long rows(RestQueue queue) {
    return Rows.count(
        "SELECT COUNT(*) FROM queue_correlation WHERE queue_id = ?", QueueRows.key(queue));
  }

  private static long pagesRead() {
    return Rows.count(
        "SELECT CAST(variable_value AS SIGNED) FROM information_schema.global_status"
            + " WHERE variable_name = 'INNODB_BUFFER_POOL_READ_REQUESTS'");
  }
}
