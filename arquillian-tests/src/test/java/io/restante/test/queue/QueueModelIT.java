package io.restante.test.queue;

import io.restante.test.commit.Steps;
import io.restante.test.decision.OnH2;
import io.restante.test.harness.Soak;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random operations on a queue, with a clock that the test moves. All answers, states, versions,
 * attempts and counters must be those of {@link ModelQueue}, whether the node remembers the queue
 * or not.
 */
@Tag("slow")
class QueueModelIT extends OnH2 {

  private static final int STEPS = Soak.size(180, 1_000);
  private static final List<String> TIMERS =
      List.of("apply due transitions of messages", "take in messages of applications");

  private static Steps application;

  @BeforeAll
  static void deployApplication() {

    application = Steps.onSharedServer();
  }

  /** Stops the timers, which would change messages between two comparisons. */
  @BeforeAll
  static void suspendTimer() {
    TIMERS.forEach(timer -> Timers.suspend(TestServer.management(), timer));
  }

  @AfterAll
  static void releaseClock() {
    StoppedClock.release();
    TIMERS.forEach(timer -> Timers.activate(TestServer.management(), timer));
    application.close();
  }

  @ParameterizedTest
  @CsvSource({
    "COMPETING,      CONTINUE, 3, 8,  100, 2,  400,  9000, 400, 1, PLAIN",
    "COMPETING,      CONTINUE, 2, 40, 3,   1,  4000, 140,  999, 2, PLAIN",
    "STRICT_PER_KEY, CONTINUE, 2, 12, 100, 3,  4000, 130,  110, 3, PLAIN",
    "STRICT_PER_KEY, BLOCK,    2, 12, 100, 1,  300,  9000, 70,  4, PLAIN",
    "STRICT_PER_KEY, BLOCK,    1, 30, 2,   4,  1200, 100,  90,  5, PLAIN",
    "COMPETING,      CONTINUE, 3, 40, 100, 9,  4000, 9000, 999, 6, SUBQUEUES",
    "COMPETING,      CONTINUE, 2, 30, 6,   2,  4000, 300,  999, 7, SUBQUEUES",
    "STRICT_PER_KEY, BLOCK,    2, 40, 100, 2,  4000, 9000, 999, 9, SUBQUEUES",
    "COMPETING,      CONTINUE, 2, 999, 5,  3,  99999, 300, 999, 10, APPLICATION",
    "STRICT_PER_KEY, BLOCK,    2, 12, 100, 2,  4000, 9000, 999, 11, APPLICATION",
    "COMPETING,      CONTINUE, 3, 6,  100, 2,  260,  9000, 200, 12, REPLACING",
    "STRICT_PER_KEY, BLOCK,    2, 12, 100, 3,  4000, 9000, 999, 13, REPLACING",
    "COMPETING,      CONTINUE, 2, 999, 100, 999, 99999, 99999, 99999, 14, ALL",
    "STRICT_PER_KEY, BLOCK,    3, 999, 100, 3, 99999, 99999, 99999, 15, ALL",
    "GROUPS,         BLOCK,    2, 20, 100, 2,  4000, 9000, 999, 16, PLAIN",
    "GROUPS,         CONTINUE, 2, 40, 100, 2,  4000, 9000, 999, 17, SUBQUEUES",
    "GROUPS,         BLOCK,    3, 999, 100, 3, 99999, 99999, 99999, 18, ALL"
  })
  void queueBehavesLikeTheModel(
      String ordering,
      String parkedHead,
      int maxAttempts,
      int maxStored,
      int maxInFlight,
      int maxDead,
      int storedBytes,
      int inFlightBytes,
      int deadBytes,
      long seed,
      Extra extra) {
    Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    StoppedClock.at(start);
    // A JMS message has about 300 bytes.
    int largest = extra == Extra.ALL ? 1_000 : ModelRun.LARGEST;
    boolean hasGroups = ordering.equals("GROUPS");
    RestQueue queue =
        RestQueue.in(
            domain,
            Map.ofEntries(
                Map.entry("ordering", hasGroups ? "STRICT_PER_KEY" : ordering),
                Map.entry("messageGroups", hasGroups),
                Map.entry("parkedHead", parkedHead),
                Map.entry("maxAttempts", maxAttempts),
                Map.entry("maxStoredMessages", maxStored),
                Map.entry("maxInFlightMessages", maxInFlight),
                Map.entry("maxDeadLetterMessages", maxDead),
                Map.entry("maxStoredBytes", storedBytes),
                Map.entry("maxInFlightBytes", inFlightBytes),
                Map.entry("maxDeadLetterBytes", deadBytes),
                Map.entry("payloadLimitBytes", largest),
                Map.entry("retryBaseMillis", 1_000)));
    ModelQueue model =
        new ModelQueue(
            maxAttempts,
            new ModelQueue.Limits(
                maxStored, maxInFlight, maxDead, storedBytes, inFlightBytes, deadBytes, largest),
            !ordering.equals("COMPETING"),
            parkedHead.equals("BLOCK"),
            Duration.ofSeconds(1),
            start);
    model.setMessageGroups(hasGroups);
    Random random = new Random(seed);
    ModelRun run =
        switch (extra) {
          case REPLACING -> new ReplacingRun(queue, model, random, domain, null);
          case ALL ->
              new ReplacingRun(
                  queue,
                  model,
                  random,
                  domain,
                  new ReplacingRun.Applications(
                      application, words -> ledger.hold(steps("send %s %s", queue, words))));
          default -> new ModelRun(queue, model, random, extra, application);
        };
    if (extra == Extra.APPLICATION || extra == Extra.ALL) {
      Steps.withGate(TestServer::openDatabase, queue);
    }
    for (int step = 0; step < STEPS; step++) {
      run.step();
    }
    run.end();
    QueueBooks.requireRight(queue);
  }

  /** What a run does besides the operations on plain messages over REST. */
  enum Extra {
    PLAIN,
    SUBQUEUES,
    /** An application sends and acknowledges. Its node often seems to die before the batch. */
    APPLICATION,
    /** Subqueues, replace keys, parked expiries, selectors, moves and a forward. */
    REPLACING,
    /** All of these, and prepared commits. */
    ALL
  }
}
