package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.durability.BackgroundProducer;
import io.restante.test.durability.Clients;
import io.restante.test.durability.Retries;
import io.restante.test.durability.Workload;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Workers complete deliveries by atomic commands, which count in a record and send outputs. Some
 * answers are lost. Afterwards, each input is counted once and has one output of each kind.
 */
public final class AtomicWorkload implements Workload {
  /** All workers write one record, so each success costs two requests of each worker. */
  private static final int WORKERS = Soak.size(6, 32);

  private static final int COMPLETIONS_BEFORE_A_KILL = 6;

  private final int workerCount;
  private final TestDomain domain;
  private final Workspace work;
  private final RestQueue input;
  private final BackgroundProducer supply;
  private final Clients workers = new Clients();
  private final List<String> completed = new CopyOnWriteArrayList<>();

  public AtomicWorkload(RestClient admin) {
    this(admin, WORKERS);
  }

  public AtomicWorkload(RestClient admin, int workerCount) {
    this.workerCount = workerCount;
    domain = TestDomain.newDomain(admin);
    work = Workspace.in(domain);
    work.mailbox().put(Map.of("maxPendingCount", 1_000_000)).expect(200);
    input = RestQueue.in(domain, Map.of("maxAttempts", 1_000));
    // The completions happen one after another, so few inputs take long on a busy machine.
    supply = new BackgroundProducer(input, 2 * workerCount);
  }

  @Override
  public void start() {
    supply.start();
    for (int worker = 0; worker < workerCount; worker++) {
      Random random = new Random(worker);
      workers.repeat(() -> consume(random));
    }
  }

  @Override
  public void awaitProgress() {
    int enough = completed.size() + COMPLETIONS_BEFORE_A_KILL;
    supply.await(() -> workers.haveFailed() || completed.size() >= enough);
    workers.requireNoFailure();
  }

  @Override
  public void verify() {
    List<String> inputs = supply.finish();
    workers.await(() -> completed.size() >= inputs.size());
    workers.finish();

    assertThat(completed).containsExactlyInAnyOrderElementsOf(inputs);
    assertThat(work.read("count").expect(200).json().path("value").asInt())
        .isEqualTo(inputs.size());
    assertThat(input.counter("storedMessages")).isZero();
    work.requireOutputs(inputs);
  }

  @Override
  public void close() {
    supply.close();
    workers.close();
  }

  private void consume(Random random) {
    Reply received = decided(() -> input.receive(Map.of("leaseSeconds", 5, "waitSeconds", 1)));
    RestQueue.deliveries(received).forEach(delivery -> complete(delivery, random));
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
        random.nextBoolean() ? domain.admin() : domain.admin().withKey(TestDomain.unique("key"));
    Reply reply;
    do {
      reply = decided(() -> caller.post(work.commandsPath(), command));
    } while (random.nextInt(4) == 0);
    return reply;
  }

  private static Reply decided(Callable<Reply> request) {
    return Retries.until(request, Retries::isDecided);
  }
}
