package io.restante.bench.wide;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The cases of queues over REST. Their queue is {@code q}. */
final class QueueCases {
  static final String QUEUE = MessageSource.QUEUE.path();
  private static final String OTHER = "queues/other";
  private static final int DAY = 86_400;
  private static final int LEASE_SECONDS = 43_200;
  private static final Map<String, ?> ROOMY =
      Map.of(
          "maxStoredMessages",
          100_000_000,
          "maxStoredBytes",
          1L << 40,
          "maxLeaseSeconds",
          LEASE_SECONDS);

  private QueueCases() {}

  static void create(CaseTrial trial) {
    trial.put(QUEUE, ROOMY);
  }

  static void fill(CaseTrial trial) {
    fill(trial, Map.of(), _ -> Map.of());
  }

  private static void fill(
      CaseTrial trial, Map<String, ?> settings, IntFunction<Map<String, ?>> more) {
    trial.put(QUEUE, CaseTrial.merge(ROOMY, settings));
    sendAll(trial, more);
  }

  static void fillDeadLetters(CaseTrial trial) {
    fill(trial);
    MessageSource.QUEUE.parkAll(trial);
  }

  /** Fills the queue, and leases ten messages until after the run. */
  static void fillAndLease(CaseTrial trial) {
    fill(trial);
    trial.post(QUEUE + "/receive", Map.of("maxMessages", 10, "leaseSeconds", LEASE_SECONDS));
  }

  static void fillSubqueues(CaseTrial trial) {
    fill(
        trial,
        Map.of(),
        _ -> Map.of("priority", trial.random(10), "fairnessKey", "k" + trial.random(50)));
  }

  /** Creates the queues {@code q0}, {@code q1} and so on. */
  static void createMany(CaseTrial trial) {
    trial.each(i -> trial.put(QUEUE + i, Map.of()));
  }

  /** Creates many queues, each with a message. */
  static void fillMany(CaseTrial trial) {
    createMany(trial);
    sendAll(trial, i -> Map.of("queue", "q" + i));
  }

  static Map<String, ?> message(CaseTrial trial, int index) {
    return Map.of(
        "messageId",
        "m" + index,
        "payload",
        trial.text(),
        "headers",
        MessageSource.headers(trial, index));
  }

  static Map<String, ?> item(CaseTrial trial, int index) {
    return CaseTrial.merge(message(trial, index), Map.of("queue", "q"));
  }

  private static void sendAll(CaseTrial trial, IntFunction<Map<String, ?>> more) {
    trial.postAll("messages", i -> CaseTrial.merge(item(trial, i), more.apply(i)));
  }

  private static void timeSend(CaseTrial trial, IntFunction<Map<String, ?>> more) {
    create(trial);
    trial.time(() -> sendAll(trial, more));
  }

  private static void timeReceive(CaseTrial trial) {
    trial.time(() -> MessageSource.QUEUE.acknowledgeAll(trial));
    trial.expect(QUEUE, "storedMessages", 0);
  }

  static void send(CaseTrial trial) {
    timeSend(trial, _ -> Map.of());
  }

  static void receive(CaseTrial trial) {
    fill(trial);
    timeReceive(trial);
  }

  static void sendOne(CaseTrial trial) {
    create(trial);
    trial.timeEach(i -> trial.post(QUEUE + "/messages", message(trial, i)));
  }

  static void show(CaseTrial trial) {
    create(trial);
    trial.timeEach(_ -> trial.get(QUEUE));
  }

  static void sendWithKey(CaseTrial trial) {
    create(trial);
    trial.timeEach(
        i ->
            trial.call(
                "POST",
                QUEUE + "/messages",
                message(trial, i),
                Map.of("Idempotency-Key", trial.domain() + "-" + i)));
  }

  static void sendDuplicates(CaseTrial trial) {
    Map<String, ?> same = Map.of("payload", trial.text());
    fill(trial, Map.of(), _ -> same);
    trial.time(() -> sendAll(trial, _ -> same));
  }

  static void sendDelayed(CaseTrial trial) {
    Instant later = Clock.systemUTC().instant().truncatedTo(ChronoUnit.DAYS).plusSeconds(2L * DAY);
    timeSend(trial, _ -> Map.of("notBefore", later.plusSeconds(trial.random(DAY)).toString()));
  }

  static void replace(CaseTrial trial) {
    fill(trial, Map.of(), i -> Map.of("replaceKey", "k" + i));
    trial.time(() -> sendAll(trial, i -> Map.of("replaceKey", "k" + i, "messageId", "n" + i)));
    trial.expect(QUEUE, "storedMessages", trial.size());
  }

  static void expire(CaseTrial trial) {
    trial.time(
        () -> {
          fill(trial, Map.of("defaultTtlSeconds", 1), _ -> Map.of());
          trial.await(QUEUE, "storedMessages", 0);
        });
  }

  static void receiveInOrder(CaseTrial trial) {
    fill(
        trial,
        Map.of("ordering", "STRICT_PER_KEY"),
        i -> Map.of("orderingKey", "k" + i % CaseTrial.BATCH));
    timeReceive(trial);
  }

  static void receiveSubqueues(CaseTrial trial) {
    fillSubqueues(trial);
    timeReceive(trial);
  }

  static void receiveProtected(CaseTrial trial) {
    fill(
        trial,
        Map.of("protected", Map.of("fields", List.of("/card"))),
        i -> Map.of("payload", Map.of("card", i, "text", trial.text())));
    timeReceive(trial);
  }

  static void select(CaseTrial trial) {
    fill(trial);
    int matches = MessageSource.matches(trial);
    trial.time(
        matches,
        () ->
            MessageSource.QUEUE.acknowledge(
                trial, matches, Map.of("selector", MessageSource.SELECTOR)));
  }

  static void renew(CaseTrial trial) {
    fill(trial);
    Consumer<List<String>> renewFirst =
        tokens -> {
          MessageSource.QUEUE.settle(trial, "renew", tokens, Map.of("leaseSeconds", 60));
          MessageSource.QUEUE.settle(trial, "ack", tokens, Map.of());
        };
    trial.time(() -> MessageSource.QUEUE.receive(trial, trial.size(), Map.of(), renewFirst));
  }

  static void retry(CaseTrial trial) {
    fill(trial);
    Consumer<List<String>> nack =
        tokens -> MessageSource.QUEUE.settle(trial, "nack", tokens, Map.of("delaySeconds", DAY));
    trial.time(() -> MessageSource.QUEUE.receive(trial, trial.size(), Map.of(), nack));
    trial.expect(QUEUE, "scheduledMessages", trial.size());
  }

  static void park(CaseTrial trial) {
    fill(trial);
    trial.time(() -> MessageSource.QUEUE.parkAll(trial));
    trial.expect(QUEUE, "deadLetterMessages", trial.size());
  }

  static void move(CaseTrial trial) {
    trial.put(OTHER, ROOMY);
    fill(trial, Map.of("deadLetterQueue", "other"), _ -> Map.of());
    trial.time(
        () -> {
          MessageSource.QUEUE.parkAll(trial);
          trial.await(OTHER, "storedMessages", trial.size());
        });
  }

  static void redrive(CaseTrial trial) {
    fillDeadLetters(trial);
    trial.time(
        () -> {
          trial.post(QUEUE + "/dead-letters/redrive", Map.of("max", trial.size()));
          trial.await(QUEUE, "deadLetterMessages", 0);
        });
  }

  static void readPayloads(CaseTrial trial) {
    fill(trial);
    trial.timeEach(i -> trial.get(QUEUE + "/messages/m" + i + "/payload"));
  }

  static void purge(CaseTrial trial) {
    fill(trial);
    trial.time(
        () -> trial.postUntilDone(QUEUE + "/purge", Map.of("before", "2100-01-01T00:00:00Z")));
    trial.expect(QUEUE, "storedMessages", 0);
  }

  static void delete(CaseTrial trial) {
    fill(trial);
    trial.time(() -> trial.delete(QUEUE + "?force=true"));
  }

  static void forward(CaseTrial trial) {
    trial.put(OTHER, ROOMY);
    fill(trial);
    trial.time(
        () -> {
          trial.put(QUEUE + "/forward", Map.of("domain", trial.domain(), "queue", "other"));
          trial.await(QUEUE, "storedMessages", 0);
        });
    trial.delete(QUEUE + "/forward");
    trial.expect(OTHER, "storedMessages", trial.size());
  }

  static void push(CaseTrial trial) {
    fill(trial);
    MessageSource.QUEUE.timePush(trial);
  }
}
