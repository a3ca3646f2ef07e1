package io.restante.bench.wide;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The cases of topics over REST. Their topic is {@code t}, and their group is {@code g}. */
final class TopicCases {
  static final String TOPIC = "topics/t";
  static final String GROUP = MessageSource.GROUP.path();
  private static final int MAX_SELECTION = 1_000;
  private static final Map<String, ?> ROOMY =
      Map.of("maxEvents", 100_000_000, "maxBytes", 1L << 40, "maxGroups", 100_000);

  private TopicCases() {}

  static void create(CaseTrial trial) {
    trial.put(TOPIC, ROOMY);
  }

  static void fill(CaseTrial trial) {
    fill(trial, Map.of(), Map.of());
  }

  static void fillLatest(CaseTrial trial) {
    trial.put(TOPIC, CaseTrial.merge(ROOMY, Map.of("latestPerKey", true)));
    publishAll(trial, trial.size());
  }

  private static void fill(CaseTrial trial, Map<String, ?> topic, Map<String, ?> group) {
    trial.put(TOPIC, CaseTrial.merge(ROOMY, topic));
    trial.put(GROUP, CaseTrial.merge(Map.of("maxDeadLetters", 100_000), group));
    publishAll(trial, CaseTrial.BATCH);
  }

  static void fillDeadLetters(CaseTrial trial) {
    fill(trial);
    MessageSource.GROUP.parkAll(trial);
  }

  static void createGroups(CaseTrial trial) {
    create(trial);
    trial.each(i -> trial.put(GROUP + i, Map.of()));
  }

  private static void publishAll(CaseTrial trial, int keys) {
    trial.postAll(
        "events",
        i ->
            Map.of(
                "topic",
                "t",
                "eventId",
                "e" + i,
                "type",
                "bench",
                "key",
                "k" + i % keys,
                "payload",
                trial.text(),
                "headers",
                MessageSource.headers(trial, i)));
  }

  static void publish(CaseTrial trial) {
    create(trial);
    trial.time(() -> publishAll(trial, CaseTrial.BATCH));
  }

  static void publishCloudEvents(CaseTrial trial) {
    create(trial);
    Map<String, String> headers =
        Map.of("ce-specversion", "1.0", "ce-source", "/bench", "ce-type", "bench");
    trial.timeEach(
        i -> {
          Map<String, String> withId = new HashMap<>(headers);
          withId.put("ce-id", "e" + i);
          trial.call("POST", TOPIC + "/events", Map.of("text", trial.text()), withId);
        });
  }

  static void purge(CaseTrial trial) {
    create(trial);
    publishAll(trial, CaseTrial.BATCH);
    long last = trial.get(TOPIC).required("lastPosition").asLong();
    trial.time(() -> trial.postUntilDone(TOPIC + "/purge", Map.of("through", last)));
    trial.expect(TOPIC, "storedEvents", 0);
  }

  static void receive(CaseTrial trial) {
    fill(trial);
    trial.time(() -> MessageSource.GROUP.acknowledgeAll(trial));
  }

  static void receiveInOrder(CaseTrial trial) {
    fill(trial, Map.of(), Map.of("ordering", "STRICT_PER_KEY"));
    trial.time(() -> MessageSource.GROUP.acknowledgeAll(trial));
  }

  static void select(CaseTrial trial) {
    fill(trial, Map.of(), Map.of("filter", Map.of("selector", MessageSource.SELECTOR)));
    timeMatches(trial);
  }

  static void filter(CaseTrial trial) {
    fill(
        trial,
        Map.of("filterHeaders", List.of("region")),
        Map.of("filter", Map.of("headers", Map.of("region", List.of("eu")))));
    timeMatches(trial);
  }

  private static void timeMatches(CaseTrial trial) {
    int matches = MessageSource.matches(trial);
    trial.time(matches, () -> MessageSource.GROUP.acknowledge(trial, matches, Map.of()));
  }

  static void park(CaseTrial trial) {
    fill(trial);
    trial.time(() -> MessageSource.GROUP.parkAll(trial));
    trial.expect(GROUP, "deadLetters", trial.size());
  }

  static void move(CaseTrial trial) {
    QueueCases.create(trial);
    fill(trial, Map.of(), Map.of("deadLetterQueue", "q"));
    trial.time(
        () -> {
          MessageSource.GROUP.parkAll(trial);
          trial.await(QueueCases.QUEUE, "storedMessages", trial.size());
        });
  }

  /** A redriven event counts as a dead letter until it is acknowledged. */
  static void redrive(CaseTrial trial) {
    fillDeadLetters(trial);
    trial.time(
        () -> {
          trial.postUntilDone(GROUP + "/dead-letters/redrive", Map.of("max", MAX_SELECTION));
          MessageSource.GROUP.acknowledgeAll(trial);
        });
    trial.expect(GROUP, "deadLetters", 0);
  }

  static void replay(CaseTrial trial) {
    fill(trial);
    MessageSource.GROUP.acknowledgeAll(trial);
    long first = trial.get(TOPIC).required("firstPosition").asLong();
    trial.time(
        () -> {
          trial.batches(
              i -> first + i, some -> trial.post(GROUP + "/replay", Map.of("positions", some)));
          MessageSource.GROUP.acknowledgeAll(trial);
        });
  }

  static void seek(CaseTrial trial) {
    fill(trial);
    long generation = trial.get(GROUP).required("generation").asLong();
    trial.post(GROUP + "/pause", Map.of());
    long last = trial.get(TOPIC).required("lastPosition").asLong();
    Map<String, ?> toEnd = Map.of("to", Map.of("after", last), "expectedGeneration", generation);
    trial.time(1, () -> trial.post(GROUP + "/seek", toEnd));
  }

  static void push(CaseTrial trial) {
    fill(trial);
    MessageSource.GROUP.timePush(trial);
  }
}
