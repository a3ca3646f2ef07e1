package io.restante.bench.wide;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The cases of records, atomic commands, schedules and sagas over REST. */
final class RecordCases {
  private static final String COLLECTION = "collections/c";
  private static final String RECORD = COLLECTION + "/records/r";

  private RecordCases() {}

  static void create(CaseTrial trial) {
    trial.put(COLLECTION, Map.of("maxRecords", 100_000_000, "maxBytes", 1L << 40));
  }

  static void fill(CaseTrial trial) {
    create(trial);
    trial.batches(
        i -> record(trial, i), records -> trial.post("commands", Map.of("records", records)));
  }

  private static Map<String, ?> record(CaseTrial trial, int index) {
    return Map.of("collection", "c", "key", "r" + index, "value", trial.text());
  }

  static void put(CaseTrial trial) {
    create(trial);
    trial.timeEach(i -> trial.put(RECORD + i, Map.of("value", trial.text())));
  }

  static void get(CaseTrial trial) {
    fill(trial);
    trial.timeEach(i -> trial.get(RECORD + i));
  }

  static void delete(CaseTrial trial) {
    fill(trial);
    trial.timeEach(i -> trial.delete(RECORD + i));
  }

  /** Each command deduplicates its input, writes a record and sends a message. */
  static void command(CaseTrial trial) {
    create(trial);
    QueueCases.create(trial);
    trial.timeEach(
        i ->
            trial.post(
                "commands",
                Map.of(
                    "inbox", Map.of("collection", "c", "key", "seen" + i, "digest", "a"),
                    "records", List.of(record(trial, i)),
                    "messages", List.of(QueueCases.item(trial, i)))));
  }

  private static Map<String, ?> itemToSend(CaseTrial trial) {
    return Map.of("queue", "q", "payload", trial.text());
  }

  /** Creates schedules that are not due during the run. */
  static void createSchedules(CaseTrial trial) {
    QueueCases.create(trial);
    trial.each(
        i ->
            trial.put(
                "schedules/s" + i,
                Map.of("at", "2099-01-01T00:00:00Z", "send", itemToSend(trial))));
  }

  static void runSchedules(CaseTrial trial) {
    createSchedules(trial);
    trial.timeEach(
        i ->
            trial.call(
                "POST",
                "schedules/s" + i + "/run",
                null,
                Map.of("Idempotency-Key", trial.domain() + "-" + i)));
  }

  static void backfill(CaseTrial trial) {
    QueueCases.create(trial);
    trial.put("schedules/s", Map.of("cron", "* * * * *", "send", itemToSend(trial)));
    trial.post("schedules/s/pause", Map.of());
    Instant first = Instant.parse("2020-01-01T00:00:00Z");
    String end = first.plus(Duration.ofMinutes(trial.size())).toString();
    trial.time(
        () -> {
          String from = first.toString();
          while (from != null) {
            JsonNode sent = trial.post("schedules/s/backfill", Map.of("from", from, "to", end));
            from = sent.path("hasMore").asBoolean() ? sent.required("nextFrom").asText() : null;
          }
        });
  }

  static void beginSagas(CaseTrial trial) {
    QueueCases.create(trial);
    Map<String, ?> saga =
        Map.of("data", 1, "steps", List.of(Map.of("step", "reserve", "undo", itemToSend(trial))));
    trial.each(i -> trial.call("PUT", "sagas/s" + i, saga, Map.of("If-None-Match", "*")));
  }

  static void cancelSagas(CaseTrial trial) {
    beginSagas(trial);
    trial.timeEach(
        i -> trial.call("POST", "sagas/s" + i + "/cancel", Map.of(), Map.of("If-Match", "\"1\"")));
    trial.expect(QueueCases.QUEUE, "storedMessages", trial.size());
  }
}
