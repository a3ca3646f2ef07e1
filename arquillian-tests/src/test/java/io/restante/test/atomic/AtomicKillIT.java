package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.durability.Retries;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * 32 workers complete deliveries by atomic commands, which count in a record and send outputs.
 * Answers are lost, and the node and its database are killed. With {@code -Psoak}, the test kills
 * each of them ten times.
 */
@OnFaultServer
class AtomicKillIT {
  private static final int WORKERS = 32;
  private static final int KILLS = Soak.size(2, 20);
  private static final int INPUTS_PER_KILL = 48;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final OwnServer own = FaultServer.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final Workspace work = Workspace.in(domain);
  private final RestQueue input = RestQueue.in(domain, Map.of("maxAttempts", 1_000));
  private final List<String> inputs = new ArrayList<>();
  private final List<String> completed = new CopyOnWriteArrayList<>();
  private volatile boolean working = true;

  @Test
  void eachInputIsCountedOnceAndHasOneOutput() {
    List<Callable<Object>> tasks = new ArrayList<>();
    IntStream.range(0, WORKERS)
        .forEach(number -> tasks.add(Executors.callable(() -> consume(number))));
    tasks.add(Executors.callable(this::sendAndKill));

    Together.call(tasks);

    assertThat(completed).containsExactlyInAnyOrderElementsOf(inputs);
    assertThat(work.read("count").expect(200).json().path("value").asInt())
        .isEqualTo(inputs.size());
    assertThat(input.counter("storedMessages")).isZero();
    work.requireOutputs(inputs);
  }

  private void sendAndKill() {
    try {
      for (int round = 0; round < KILLS; round++) {
        int before = inputs.size();
        IntStream.range(before, before + INPUTS_PER_KILL).forEach(i -> inputs.add("order-" + i));
        input.enqueueAll(inputs.subList(before, inputs.size()));
        awaitCompleted(before + INPUTS_PER_KILL / 8);
        if (round % 2 == 0) {
          own.database().kill();
          own.database().start();
        } else {
          own.node(0).kill();
          own.node(0).start();
        }
        own.node(0).awaitReady();
        awaitCompleted(inputs.size());
      }
    } finally {
      working = false;
    }
  }

  private void awaitCompleted(int count) {
    await().pollInterval(Duration.ofMillis(5)).atMost(LIMIT).until(() -> completed.size() >= count);
  }

  private void consume(int worker) {
    Random random = new Random(worker);
    while (working) {
      Reply received = decided(() -> input.receive(Map.of("leaseSeconds", 5, "waitSeconds", 1)));
      RestQueue.deliveries(received).forEach(delivery -> complete(delivery, random));
    }
  }

  private void complete(Given delivery, Random random) {
    Reply reply;
    do {
      reply = send(countingCommand(delivery), random);
    } while (reply.code().equals("REVISION_CONFLICT"));
    if (reply.status() == 200) {
      assertThat(reply.json().findValuesAsText("duplicate")).doesNotContain("true");
      completed.add(delivery.messageId());
    } else {
      assertThat(reply.code()).as("%s", reply).isIn("LEASE_EXPIRED", "STALE_LEASE");
    }
  }

  /**
   * Before the first command, the record does not exist. Its revision and value then count as 0.
   */
  private Map<String, Object> countingCommand(Given delivery) {
    JsonNode count = decided(() -> work.read("count")).json();
    Map<String, Long> next =
        Map.of(
            "ifRevision",
            count.path("revision").asLong(),
            "value",
            count.path("value").asLong() + 1);
    Map<String, Object> command = work.completion(input, delivery);
    command.put("records", List.of(work.record("count", next)));
    return command;
  }

  /** Sends half of the commands with a key. Ignores every fourth answer, as if it were lost. */
  private Reply send(Map<String, Object> command, Random random) {
    RestClient caller =
        random.nextBoolean()
            ? domain.admin()
            : domain.admin().withKey(TestDomain.unique("key"));
    Reply reply;
    do {
      reply = decided(() -> caller.post(work.commandsPath(), command));
    } while (random.nextInt(4) == 0);
    return reply;
  }

  /** While WildFly starts, it answers without JSON. */
  private static Reply decided(Callable<Reply> request) {
    return Retries.until(
        request,
        reply ->
            reply.header("Content-Type").orElse("").contains("json")
                && !reply.json().path("retryable").asBoolean());
  }
}
