package io.restante.test.commit;

import static io.restante.test.commit.Steps.COMMITTED;
import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import io.restante.test.jms.Application;
import io.restante.test.queue.HeldQueue;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The races of a commit with the other node, and a node that dies after a commit. */
@OnTwoNodes
@Isolated
class StepsOnTwoNodesIT {
  private static final int EXPIRY_RACES = 10_000;
  private static final int RACES = Soak.size(100, 2_000);
  private static final int AT_ONCE = 20;

  private static OwnServer own;
  private static TestDomain domain;
  private static List<Steps> nodes;

  private final RestQueue source = queue(Map.of("maxAttempts", 1_000));
  private final RestQueue replies = queue(Map.of());

  @BeforeAll
  static void deploy() {
    own = TwoNodes.running();
    domain = TestDomain.newDomain(own.admin(0));
    nodes = List.of(Steps.on(own, 0), Steps.on(own, 1));
  }

  @AfterAll
  static void undeploy() {
    nodes.forEach(Steps::close);
  }

  private static RestQueue queue(Map<String, ?> policy) {
    return Steps.withGate(own::openDatabase, RestQueue.in(domain, policy));
  }

  @Test
  void commitRacesWithTheExpiryOfItsLease() {
    List<String> ids = IntStream.range(0, EXPIRY_RACES).mapToObj(i -> i + source.name()).toList();
    source.enqueueAll(ids);
    Queue<String> codes = new ConcurrentLinkedQueue<>();
    AtomicLong leadMillis = new AtomicLong(30);

    Together.call(
        16,
        thread -> {
          while (codes.size() < EXPIRY_RACES) {
            codes.addAll(race(thread % 2, leadMillis));
          }
          return thread;
        });
    patiently()
        .until(
            () -> {
              for (List<Given> page = lease(0, 60); !page.isEmpty(); page = lease(0, 60)) {
                nodes.get(0).startAll(answers(page)).join();
              }
              return source.counter("storedMessages") == 0;
            });

    System.out.println(
        "RACES "
            + codes.stream().collect(Collectors.groupingBy(code -> code, Collectors.counting())));
    assertThat(Set.copyOf(codes))
        .containsExactlyInAnyOrder(COMMITTED, "LEASE_EXPIRED", "STALE_LEASE");
    List<String> sorted = ids.stream().sorted().toList();
    assertThat(Application.rows(own::openDatabase, source.name()).stream().sorted().toList())
        .isEqualTo(sorted);
    assertThat(Steps.takeAll(replies).stream().sorted().toList()).isEqualTo(sorted);
    assertThat(Steps.faults(source)).isEmpty();
    assertThat(Steps.faults(replies)).isEmpty();
  }

  /**
   * Lets one node commit at the end of the leases, when the other node receives and so expires
   * them. The lead follows the speed of the machine, so that half of the commits win.
   */
  private List<String> race(int node, AtomicLong leadMillis) {
    List<Given> page = lease(node, 1);
    if (page.isEmpty()) {
      return List.of();
    }
    Instant end = Instant.parse(page.get(0).leaseUntil());
    CompletableFuture<?> expiry =
        CompletableFuture.runAsync(() -> {}, at(end))
            .thenCompose(now -> source.as(own.admin(1 - node)).receiveAsync(Map.of("maxBytes", 1)));
    List<String> codes =
        CompletableFuture.runAsync(() -> {}, at(end.minusMillis(leadMillis.get())))
            .thenCompose(now -> nodes.get(node).startAll(answers(page)))
            .join()
            .stream()
            .map(Steps.Outcome::code)
            .toList();
    expiry.join();
    boolean wasEarly = Collections.frequency(codes, COMMITTED) * 2 > codes.size();
    leadMillis.updateAndGet(lead -> wasEarly ? lead * 9 / 10 : Math.min(1_000, lead * 11 / 10 + 1));
    return codes;
  }

  private static Executor at(Instant time) {
    return CompletableFuture.delayedExecutor(
        Duration.between(Instant.now(), time).toNanos(), TimeUnit.NANOSECONDS, Runnable::run);
  }

  private List<Given> lease(int node, int seconds) {
    return RestQueue.deliveries(
        source
            .as(own.admin(node))
            .receive(Map.of("maxMessages", AT_ONCE, "leaseSeconds", seconds)));
  }

  private List<Step> answers(List<Given> page) {
    return page.stream().map(message -> Step.answering(source, message, replies)).toList();
  }

  @Test
  void onlyOneOfTwoAcknowledgementsSucceeds() {
    List<String> answered = new ArrayList<>();
    for (int i = 0; i < 2 * RACES; i++) {
      source.enqueue(i + source.name()).expect(201);
      Given message = source.take();
      Step step = Step.answering(source, message, replies);
      Callable<String> second =
          i % 2 == 0
              ? () -> nodes.get(1).run(step)
              : afterAMoment(() -> source.as(own.admin(1)).result("ack", message));

      List<String> codes = Together.call(List.of(() -> nodes.get(0).run(step), second));

      assertThat(codes).containsOnlyOnce("STALE_LEASE").containsAnyOf(COMMITTED, "ACKED");
      if (codes.contains(COMMITTED)) {
        answered.add(message.id());
      }
    }

    assertThat(Application.rows(own::openDatabase, source.name())).isEqualTo(answered);
    assertThat(Steps.takeAll(replies)).containsExactlyInAnyOrderElementsOf(answered);
    assertThat(Steps.faults(source)).isEmpty();
  }

  @Test
  void onlyOneOfASendAndADeleteOfItsEmptyQueueSucceeds() {
    for (int i = 0; i < RACES; i++) {
      RestQueue queue = queue(Map.of());
      Callable<String> send = () -> nodes.get(0).run(new Step().send(queue, "racing"));
      Callable<String> delete = () -> queue.as(own.admin(1)).delete(false).status() + "";

      List<String> codes = Together.call(List.of(afterAMoment(send), afterAMoment(delete)));

      assertThat(codes).isIn(List.of(COMMITTED, "409"), List.of("NOT_FOUND", "204"));
      if (codes.contains(COMMITTED)) {
        assertThat(Steps.takeAll(queue)).containsExactly("racing");
      }
    }
  }

  /** Gives each side its chance to be the first. */
  private static Callable<String> afterAMoment(Callable<String> call) {
    return () -> {
      CompletableFuture.runAsync(
              () -> {},
              at(Instant.now().plusNanos(ThreadLocalRandom.current().nextInt(10_000_000))))
          .join();
      return call.call();
    };
  }

  @Test
  @SuppressWarnings("try") // The locks keep the batches of the node from following its commit.
  void otherNodeCompletesTheCommitOfAKilledNode() throws SQLException {
    source.enqueue(source.name()).expect(201);
    Given message = source.take(Map.of("leaseSeconds", 8));
    try (HeldQueue in = new HeldQueue(own.openDatabase(), source);
        HeldQueue out = new HeldQueue(own.openDatabase(), replies)) {
      nodes.get(1).commit(Step.answering(source, message, replies));
      own.node(1).kill();
    }

    try {
      patiently().until(() -> replies.counter("storedMessages") == 1);
      assertThat(source.state(message.id())).isEqualTo("ACKED");
      patiently().until(() -> source.counter("storedMessages") == 0);

      assertThat(Steps.takeAll(source)).isEmpty();
      assertThat(source.inspect(message.id()).json().path("attempts").asInt()).isOne();
      assertThat(Steps.takeAll(replies)).containsExactly(message.id());
      assertThat(Steps.faults(source)).isEmpty();
      assertThat(Steps.faults(replies)).isEmpty();
    } finally {
      own.node(1).start().awaitReady();
    }
  }
}
