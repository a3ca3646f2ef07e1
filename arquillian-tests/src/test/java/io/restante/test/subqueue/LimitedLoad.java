package io.restante.test.subqueue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * 32 consumers on two nodes, which want more than the limits of their queue allow. They leave every
 * second lease to expire, so that keys are often at their limit.
 */
public final class LimitedLoad implements AutoCloseable {
  private static final int CONSUMERS = 32;
  private static final int PER_KEY = 2;
  private static final int RATE = 5;
  private static final String MAX_OF_A_KEY =
      """
      SELECT COALESCE(MAX(n), 0) FROM (SELECT COUNT(*) AS n FROM queue_message m
        JOIN queue q ON q.id = m.queue_id WHERE q.name = ? AND m.state = 2 GROUP BY m.fairness_key) k
      """;

  private final OwnServer own;
  private final RestQueue queue;
  private final ExecutorService threads = Executors.newFixedThreadPool(CONSUMERS);
  private final List<CompletableFuture<Void>> consumers = new ArrayList<>();
  private final Set<Given> leases = ConcurrentHashMap.newKeySet();
  private final AtomicLong mostOfAKey = new AtomicLong();
  private volatile boolean running = true;

  public LimitedLoad(OwnServer own, TestDomain domain) {
    this.own = own;
    this.queue =
        RestQueue.in(
            domain,
            Map.of("maxInFlightPerKey", PER_KEY, "maxLeasesPerSecond", RATE, "maxAttempts", 1_000));
    Sends.all(queue, "m", 1_500, i -> Map.of("fairnessKey", "k" + i % 2, "priority", i % 3));
    for (int i = 0; i < CONSUMERS; i++) {
      RestQueue onNode = queue.as(own.admin(i % 2));
      consumers.add(CompletableFuture.runAsync(() -> consume(onNode), threads));
    }
  }

  /** Waits for the leases of two more seconds. */
  public void awaitProgress() {
    int wanted = leases.size() + 2 * RATE;
    await().atMost(Duration.ofMinutes(2)).until(() -> leases.size() >= wanted);
  }

  /** Stops the consumers. Requires that both limits have held, and that the rows are right. */
  public void verify() {
    running = false;
    consumers.forEach(CompletableFuture::join);

    assertThat(mostOfAKey).hasValue(PER_KEY);
    List<Long> ends =
        leases.stream()
            .map(lease -> Instant.parse(lease.leaseUntil()).toEpochMilli())
            .sorted()
            .toList();
    for (int first = 0; first < ends.size(); first++) {
      for (int last = first; last < ends.size(); last++) {
        // The ends are rounded to tenths of a second.
        double seconds = (ends.get(last) - ends.get(first) + 100) / 1e3;
        assertThat(last - first + 1.0).isLessThanOrEqualTo(RATE * seconds + RATE);
      }
    }
    Reply check = own.admin(0).post("/admin/check", Map.of("queuePattern", queue.name()));
    assertThat(check.expect(200).json().required("inconsistent")).isEmpty();
  }

  @Override
  public void close() {
    running = false;
    threads.shutdownNow();
  }

  private void consume(RestQueue first) {
    RestQueue node = first;
    while (running) {
      try {
        Reply reply = node.receive(Map.of("waitSeconds", 1, "leaseSeconds", 1));
        for (Given given : reply.status() == 200 ? RestQueue.deliveries(reply) : List.<Given>of()) {
          leases.add(given);
          mostOfAKey.accumulateAndGet(mostOfAKey(), Math::max);
          if (given.fence() % 2 == 0) {
            node.settle("ack", given);
          }
        }
      } catch (UncheckedIOException killed) {
        node = queue.as(own.admin(0));
      }
    }
  }

  private long mostOfAKey() {
    try (Connection database = own.openDatabase();
        PreparedStatement query = database.prepareStatement(MAX_OF_A_KEY)) {
      query.setString(1, queue.name());
      try (ResultSet row = query.executeQuery()) {
        row.next();
        return row.getLong(1);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
