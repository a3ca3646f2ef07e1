package io.restante.test.replace;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Steps;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TwoNodes;
import io.restante.test.queue.RestQueue;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Senders replace each other's messages, and dead letters are moved, while nodes are killed. */
@OnTwoNodes
class LastValuesOnTwoNodesIT {
  private static final int SENDERS = 20;
  private static final int KEYS = 10;
  private static final String OF_QUEUE =
      " FROM queue_message m JOIN queue q ON q.id = m.queue_id WHERE q.name = ?";

  private final OwnServer own = TwoNodes.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final RestQueue queue =
      RestQueue.in(domain, Map.of("maxAttempts", 1_000, "retryBaseMillis", 0));
  private final RestQueue late = RestQueue.in(domain, Map.of());
  private final RestQueue expiring =
      RestQueue.in(domain, Map.of("defaultTtlSeconds", 1, "expiryQueue", late.name()));
  private final Set<String> delivered = ConcurrentHashMap.newKeySet();
  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger toExpire = new AtomicInteger();
  private volatile boolean running = true;

  @Test
  void atMostOneMessageWaitsForEachKeyAndItsLastValueIsDelivered() {
    for (int killed = 0; killed < 2; killed++) {
      killUnderLoad(killed);
      own.node(killed).start().awaitReady();
    }
    patiently()
        .until(
            () -> {
              delivered.addAll(queue.drain());
              return queue.counter("storedMessages") + expiring.counter("storedMessages") == 0;
            });

    assertThat(
            select(
                "SELECT DISTINCT FIRST_VALUE(m.message_id) OVER (PARTITION BY m.replace_key ORDER BY m.sequence DESC)"
                    + OF_QUEUE))
        .hasSize(KEYS)
        .isSubsetOf(delivered);
    assertThat(select("SELECT m.state" + OF_QUEUE)).hasSize(sent.get()).containsOnly("3", "5");
    assertThat(late.counter("storedMessages")).isEqualTo(toExpire.get());
    assertThat(List.of(queue, late, expiring))
        .allSatisfy(each -> assertThat(Steps.faults(each)).isEmpty());
  }

  private void killUnderLoad(int node) {
    running = true;
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Runnable> steps =
        new ArrayList<>(List.of(this::consume, this::consume, this::sendExpiring));
    for (int i = 0; i < SENDERS; i++) {
      String token = domain.principalWith("queue:enqueue", "queue:cancel").token();
      steps.add(() -> send(token));
    }
    List<CompletableFuture<Void>> clients =
        steps.stream()
            .map(
                step ->
                    CompletableFuture.runAsync(
                        () -> {
                          while (running) {
                            step.run();
                          }
                        },
                        threads))
            .toList();
    try {
      watch(own.admin(1 - node));
      own.node(node).kill();
      watch(own.admin(1 - node));
    } finally {
      running = false;
      threads.shutdown();
    }
    clients.forEach(CompletableFuture::join);
  }

  /** Checks the keys until more messages are sent and moved. */
  private void watch(RestClient survivor) {
    int sends = sent.get() + 1_000;
    long moved = late.as(survivor).counter("storedMessages");
    patiently()
        .until(
            () -> {
              assertThat(select("SELECT m.replace_key" + OF_QUEUE + " AND m.state IN (0, 1)"))
                  .doesNotHaveDuplicates();
              return sent.get() >= sends && late.as(survivor).counter("storedMessages") > moved;
            });
  }

  private void send(String token) {
    int number = sent.incrementAndGet();
    onAnyNode(
        node ->
            queue
                .as(node.withToken(token))
                .enqueue("m" + number, Map.of("replaceKey", "k" + number % KEYS)));
  }

  private void sendExpiring() {
    String id = "e" + toExpire.incrementAndGet();
    onAnyNode(node -> expiring.as(node).enqueue(id));
  }

  private void consume() {
    for (RestQueue.Given given :
        RestQueue.deliveries(
            onAnyNode(
                node -> queue.as(node).receive(Map.of("maxMessages", 3, "leaseSeconds", 1))))) {
      String how = List.of("ack", "nack", "release", "forget").get((int) (given.fence() % 4));
      if (how.equals("ack")) {
        delivered.add(given.id());
      }
      if (!how.equals("forget")) {
        onAnyNode(node -> queue.as(node).settle(how, given));
      }
    }
  }

  private Reply onAnyNode(Function<RestClient, Reply> request) {
    return patiently()
        .pollDelay(Duration.ZERO)
        .ignoreException(UncheckedIOException.class)
        .until(
            () -> request.apply(own.admin(ThreadLocalRandom.current().nextInt(2))),
            reply -> reply.status() < 300);
  }

  private List<String> select(String sql) {
    try (Connection database = own.openDatabase();
        PreparedStatement query = database.prepareStatement(sql)) {
      query.setString(1, queue.name());
      List<String> values = new ArrayList<>();
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          values.add(row.getString(1));
        }
      }
      return values;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
