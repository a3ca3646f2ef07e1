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
  static final String QUEUE = Source.QUEUE.path();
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

  static void create(Trial trial) {
    trial.put(QUEUE, ROOMY);
  }

  static void fill(Trial trial) {
    fill(trial, Map.of(), _ -> Map.of());
  }

  private static void fill(Trial trial, Map<String, ?> settings, IntFunction<Map<String, ?>> more) {
    trial.put(QUEUE, Trial.merge(ROOMY, settings));
    sendAll(trial, more);
  }

  static void fillDeadLetters(Trial trial) {
    fill(trial);
    Source.QUEUE.parkAll(trial);
  }

  /** Fills the queue, and leases ten messages until after the run. */
  static void fillAndLease(Trial trial) {
    fill(trial);
    trial.post(QUEUE + "/receive", Map.of("maxMessages", 10, "leaseSeconds", LEASE_SECONDS));
  }

  static void fillSubqueues(Trial trial) {
    fill(
        trial,
        Map.of(),
        _ -> Map.of("priority", trial.random(10), "fairnessKey", "k" + trial.random(50)));
  }

  /** Creates the queues {@code q0}, {@code q1} and so on. */
  static void createMany(Trial trial) {
    trial.each(i -> trial.put(QUEUE + i, Map.of()));
  }

  /** Creates many queues, each with a message. */
  static void fillMany(Trial trial) {
    createMany(trial);
    sendAll(trial, i -> Map.of("queue", "q" + i));
  }

  static Map<String, ?> message(Trial trial, int index) {
    return Map.of(
        "messageId", "m" + index, "payload", trial.text(), "headers", Source.headers(trial, index));
  }

  static Map<String, ?> item(Trial trial, int index) {
    return Trial.merge(message(trial, index), Map.of("queue", "q"));
  }

  private static void sendAll(Trial trial, IntFunction<Map<String, ?>> more) {
    trial.postAll("messages", i -> Trial.merge(item(trial, i), more.apply(i)));
  }

  private static void timeSend(Trial trial, IntFunction<Map<String, ?>> more) {
    create(trial);
    trial.time(() -> sendAll(trial, more));
  }

  private static void timeReceive(Trial trial) {
    trial.time(() -> Source.QUEUE.acknowledgeAll(trial));
    trial.expect(QUEUE, "storedMessages", 0);
  }

  static void send(Trial trial) {
    timeSend(trial, _ -> Map.of());
  }

  static void receive(Trial trial) {
    fill(trial);
    timeReceive(trial);
  }

  static void sendOne(Trial trial) {
    create(trial);
    trial.timeEach(i -> trial.post(QUEUE + "/messages", message(trial, i)));
  }

  static void show(Trial trial) {
    create(trial);
    trial.timeEach(_ -> trial.get(QUEUE));
  }

  static void sendWithKey(Trial trial) {
    create(trial);
    trial.timeEach(
        i ->
            trial.call(
                "POST",
                QUEUE + "/messages",
                message(trial, i),
                Map.of("Idempotency-Key", trial.domain() + "-" + i)));
  }

  static void sendDuplicates(Trial trial) {
    Map<String, ?> same = Map.of("payload", trial.text());
    fill(trial, Map.of(), _ -> same);
    trial.time(() -> sendAll(trial, _ -> same));
  }

  static void sendDelayed(Trial trial) {
    Instant later = Clock.systemUTC().instant().truncatedTo(ChronoUnit.DAYS).plusSeconds(2L * DAY);
    timeSend(trial, _ -> Map.of("notBefore", later.plusSeconds(trial.random(DAY)).toString()));
  }

  static void replace(Trial trial) {
    fill(trial, Map.of(), i -> Map.of("replaceKey", "k" + i));
    trial.time(() -> sendAll(trial, i -> Map.of("replaceKey", "k" + i, "messageId", "n" + i)));
    trial.expect(QUEUE, "storedMessages", trial.size());
  }

  static void expire(Trial trial) {
    trial.time(
        () -> {
          fill(trial, Map.of("defaultTtlSeconds", 1), _ -> Map.of());
          trial.await(QUEUE, "storedMessages", 0);
        });
  }

  static void receiveInOrder(Trial trial) {
    fill(
        trial,
        Map.of("ordering", "STRICT_PER_KEY"),
        i -> Map.of("orderingKey", "k" + i % Trial.BATCH));
    timeReceive(trial);
  }

  static void receiveSubqueues(Trial trial) {
    fillSubqueues(trial);
    timeReceive(trial);
  }

  static void receiveProtected(Trial trial) {
    fill(
        trial,
        Map.of("protected", Map.of("fields", List.of("/card"))),
        i -> Map.of("payload", Map.of("card", i, "text", trial.text())));
    timeReceive(trial);
  }

  static void select(Trial trial) {
    fill(trial);
    int matches = Source.matches(trial);
    trial.time(
        matches,
        () -> Source.QUEUE.acknowledge(trial, matches, Map.of("selector", Source.SELECTOR)));
  }

  static void renew(Trial trial) {
    fill(trial);
    Consumer<List<String>> renewFirst =
        tokens -> {
          Source.QUEUE.settle(trial, "renew", tokens, Map.of("leaseSeconds", 60));
          Source.QUEUE.settle(trial, "ack", tokens, Map.of());
        };
    trial.time(() -> Source.QUEUE.receive(trial, trial.size(), Map.of(), renewFirst));
  }

  static void retry(Trial trial) {
    fill(trial);
    Consumer<List<String>> nack =
        tokens -> Source.QUEUE.settle(trial, "nack", tokens, Map.of("delaySeconds", DAY));
    trial.time(() -> Source.QUEUE.receive(trial, trial.size(), Map.of(), nack));
    trial.expect(QUEUE, "scheduledMessages", trial.size());
  }

  static void park(Trial trial) {
    fill(trial);
    trial.time(() -> Source.QUEUE.parkAll(trial));
    trial.expect(QUEUE, "deadLetterMessages", trial.size());
  }

  static void move(Trial trial) {
    trial.put(OTHER, ROOMY);
    fill(trial, Map.of("deadLetterQueue", "other"), _ -> Map.of());
    trial.time(
        () -> {
          Source.QUEUE.parkAll(trial);
          trial.await(OTHER, "storedMessages", trial.size());
        });
  }

  static void redrive(Trial trial) {
    fillDeadLetters(trial);
    trial.time(
        () -> {
          trial.post(QUEUE + "/dead-letters/redrive", Map.of("max", trial.size()));
          trial.await(QUEUE, "deadLetterMessages", 0);
        });
  }

  static void readPayloads(Trial trial) {
    fill(trial);
    trial.timeEach(i -> trial.get(QUEUE + "/messages/m" + i + "/payload"));
  }

  static void purge(Trial trial) {
    fill(trial);
    trial.time(
        () -> trial.postUntilDone(QUEUE + "/purge", Map.of("before", "2100-01-01T00:00:00Z")));
    trial.expect(QUEUE, "storedMessages", 0);
  }

  static void delete(Trial trial) {
    fill(trial);
    trial.time(() -> trial.delete(QUEUE + "?force=true"));
  }

  static void forward(Trial trial) {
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

  static void push(Trial trial) {
    fill(trial);
    Source.QUEUE.timePush(trial);
  }
}
