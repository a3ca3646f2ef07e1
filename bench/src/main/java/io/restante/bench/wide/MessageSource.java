package io.restante.bench.wide;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.bench.WebhookReceiver;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The queue or the group of a trial, from which a case receives over REST. */
enum MessageSource {
  QUEUE("queues/q", "maxMessages"),
  GROUP("topics/t/groups/g", "maxEvents");

  /** Selects a hundredth of the messages that have {@link #headers}. */
  static final String SELECTOR = "region = 'eu'";

  private final String path;
  private final String limit;

  MessageSource(String path, String limit) {
    this.path = path;
    this.limit = limit;
  }

  String path() {
    return path;
  }

  /** Returns the headers of a message. The last message matches, so a search reads them all. */
  static Map<String, String> headers(CaseTrial trial, int index) {
    return Map.of("region", (trial.size() - 1 - index) % 100 == 0 ? "eu" : "us");
  }

  static int matches(CaseTrial trial) {
    return Math.ceilDiv(trial.size(), 100);
  }

  void acknowledgeAll(CaseTrial trial) {
    acknowledge(trial, trial.size(), Map.of());
  }

  void acknowledge(CaseTrial trial, int count, Map<String, ?> request) {
    receive(trial, count, request, tokens -> settle(trial, "ack", tokens, Map.of()));
  }

  /** Receives all messages, and nacks them for good. */
  void parkAll(CaseTrial trial) {
    Map<String, ?> last = Map.of("final", true, "reason", "BENCH");
    receive(trial, trial.size(), Map.of(), tokens -> settle(trial, "nack", tokens, last));
  }

  /** Receives this number of messages in batches, and passes on the tokens of each batch. */
  void receive(CaseTrial trial, int count, Map<String, ?> fields, Consumer<List<String>> handler) {
    Map<String, ?> request = fields;
    int left = count;
    while (left > 0) {
      Map<String, ?> batch = Map.of(limit, Math.min(left, CaseTrial.BATCH), "waitSeconds", 5);
      JsonNode page = trial.post(path + "/receive", CaseTrial.merge(batch, request));
      List<String> tokens = page.path("deliveries").findValuesAsText("token");
      if (tokens.isEmpty()) {
        CaseTrial.expect(count, count - left);
      }
      handler.accept(tokens);
      left -= tokens.size();
      if (page.hasNonNull("cursor")) {
        request = CaseTrial.merge(fields, Map.of("cursor", page.get("cursor").asText()));
      }
    }
  }

  void settle(CaseTrial trial, String action, List<String> tokens, Map<String, ?> fields) {
    List<?> items =
        tokens.stream().map(token -> CaseTrial.merge(fields, Map.of("token", token))).toList();
    trial.post(path + "/deliveries/" + action, Map.of("items", items));
  }

  /** Measures a push to an endpoint that answers at once. */
  void timePush(CaseTrial trial) {
    WebhookReceiver endpoint = trial.open(new WebhookReceiver());
    trial.time(
        () -> {
          trial.put(path + "/push", Map.of("url", endpoint.url()));
          trial.await(() -> endpoint.calls() >= trial.size());
        });
    trial.delete(path + "/push");
  }
}
