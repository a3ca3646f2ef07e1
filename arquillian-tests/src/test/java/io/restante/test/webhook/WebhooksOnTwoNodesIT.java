package io.restante.test.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TwoNodes;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Notifications between two nodes. A commit on one node notifies consumers that wait on the other
 * node.
 */
@OnTwoNodes
class WebhooksOnTwoNodesIT {

  private static final int ROUNDS = 3;
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** Shorter than a request waits (25 s), and than the time between two heartbeats (15 s). */
  private static final Duration SOON = Duration.ofSeconds(5);

  private final OwnServer nodes = TwoNodes.running();
  private final TestDomain domain = TestDomain.newDomain(nodes.admin(0));
  private final List<Duration> waits = new ArrayList<>();

  @Test
  void waitingPullReturnsAnEnvelopeThatTheOtherNodeAccepts() throws Exception {
    RestMailbox mailbox = domain.mailbox();

    for (int round = 0; round < ROUNDS; round++) {
      String pull = mailbox.path() + "/envelopes?waitSeconds=25&after=" + round;
      String id = "m" + round;
      Reply reply =
          answerAfter(
              () -> nodes.admin(1).sendAsync("GET", pull, null),
              () -> mailbox.submit(id).expect(201));
      assertThat(RestMailbox.ids(reply)).containsExactly(id);
    }

    assertThat(Collections.min(waits)).as(waits.toString()).isLessThan(SOON);
  }

  @Test
  void streamGetsAnEventForASubmitToTheOtherNode() {
    RestMailbox mailbox = domain.mailbox();

    try (EventStream stream =
        EventStream.open(nodes.baseUri(1), mailbox.path(), nodes.adminToken())) {
      await().atMost(LIMIT).until(() -> stream.signsOfLife() > 0);
      for (int round = 0; round < ROUNDS; round++) {
        long before = stream.mails();
        mailbox.submit("m" + round).expect(201);
        long submitted = System.nanoTime();
        await()
            .pollInterval(Duration.ofMillis(5))
            .atMost(LIMIT)
            .until(() -> stream.mails() > before);
        waits.add(Duration.ofNanos(System.nanoTime() - submitted));
      }
    }

    assertThat(Collections.min(waits)).as(waits.toString()).isLessThan(SOON);
  }

  /** A released message returns to its old place in the queue. */
  @Test
  void waitingReceiveReturnsAMessageThatTheOtherNodeReleases() throws Exception {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueue("m1").expect(201);

    for (int round = 0; round < ROUNDS; round++) {
      Given held = queue.take();
      assertReceivedAfter(queue, () -> queue.result("release", held));
    }

    assertThat(Collections.min(waits)).as(waits.toString()).isLessThan(SOON);
  }

  /**
   * The next message is available from the start, but the queue allows only one lease at a time.
   */
  @Test
  void waitingReceiveReturnsAMessageWhenTheOtherNodeEndsALease() throws Exception {
    RestQueue queue = RestQueue.in(domain, Map.of("maxInFlightMessages", 1));
    queue.enqueue("m0").expect(201);

    for (int round = 1; round <= ROUNDS; round++) {
      queue.enqueue("m" + round).expect(201);
      Given held = queue.take();
      assertReceivedAfter(queue, () -> queue.result("ack", held));
    }

    assertThat(Collections.min(waits)).as(waits.toString()).isLessThan(SOON);
  }

  /**
   * Asserts that a waiting receive at node 2 returns a message after the action at node 1. Releases
   * the message.
   */
  private void assertReceivedAfter(RestQueue queue, Runnable action) throws Exception {
    RestQueue there = queue.as(nodes.admin(1));
    Reply reply = answerAfter(() -> there.receiveAsync(Map.of("waitSeconds", 25)), action);
    List<Given> received = RestQueue.deliveries(reply);
    assertThat(received).hasSize(1);
    queue.result("release", received.get(0));
  }

  /** Sends a request that waits, runs the action, and returns the answer. */
  private Reply answerAfter(Supplier<CompletableFuture<Reply>> request, Runnable action)
      throws Exception {
    CompletableFuture<Reply> waiting = request.get();
    await().during(Duration.ofMillis(500)).atMost(LIMIT).until(() -> !waiting.isDone());
    action.run();
    long begun = System.nanoTime();
    Reply reply = waiting.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    waits.add(Duration.ofNanos(System.nanoTime() - begun));
    return reply;
  }
}
