package io.restante.bench.wide;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** The cases of MCP. */
final class McpCases {
  private static final String REVISION = "2025-11-25";

  private McpCases() {}

  /** Calls a tool in the domain of the trial, and returns its structured result. */
  private static JsonNode call(CaseTrial trial, String tool, Map<String, ?> arguments) {
    Map<String, ?> params =
        Map.of(
            "name",
            tool,
            "arguments",
            CaseTrial.merge(arguments, Map.of("domain", trial.domain())));
    JsonNode answer =
        trial.call(
            "POST",
            "/mcp",
            Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", params),
            Map.of(
                "Accept", "application/json, text/event-stream", "MCP-Protocol-Version", REVISION));
    if (answer.path("result").path("isError").asBoolean() || answer.has("error")) {
      throw new IllegalStateException(tool + " has failed: " + answer);
    }
    return answer.required("result").required("structuredContent");
  }

  /** Returns the steps that read all pages of a tool. */
  static Consumer<CaseTrial> list(
      Consumer<CaseTrial> input, String tool, Map<String, ?> arguments, String field) {
    return input.andThen(
        trial ->
            trial.time(
                () -> {
                  Map<String, ?> first =
                      CaseTrial.merge(arguments, Map.of("limit", CaseTrial.BATCH));
                  JsonNode page = call(trial, tool, first);
                  int items = page.required(field).size();
                  while (page.path("hasMore").asBoolean()) {
                    Map<String, ?> cursor = Map.of("cursor", page.required("nextCursor"));
                    page = call(trial, tool, CaseTrial.merge(first, cursor));
                    items += page.required(field).size();
                  }
                  CaseTrial.expect(trial.size(), items);
                }));
  }

  static void send(CaseTrial trial) {
    QueueCases.create(trial);
    Consumer<List<Map<String, ?>>> commit =
        items -> call(trial, "commit", Map.of("idempotencyKey", newId(), "messages", items));
    trial.time(() -> trial.batches(i -> QueueCases.item(trial, i), commit));
  }

  static void receive(CaseTrial trial) {
    QueueCases.fill(trial);
    trial.time(() -> trial.batches(i -> i, batch -> receive(trial, batch.size())));
    trial.expect(QueueCases.QUEUE, "storedMessages", 0);
  }

  private static void receive(CaseTrial trial, int count) {
    Map<String, ?> lane = Map.of("queue", "q", "requestId", newId(), "maxMessages", count);
    List<?> items =
        call(
                trial,
                "receive",
                Map.of("kind", "queue", "requestId", newId(), "lanes", List.of(lane)))
            .findValuesAsText("token")
            .stream()
            .map(token -> Map.of("token", token))
            .toList();
    call(trial, "settle", Map.of("kind", "queue", "action", "ack", "queue", "q", "items", items));
  }

  static void getMessages(CaseTrial trial) {
    QueueCases.fill(trial);
    trial.timeEach(i -> call(trial, "get_message", Map.of("queue", "q", "messageId", "m" + i)));
  }

  static void getRecords(CaseTrial trial) {
    RecordCases.fill(trial);
    trial.timeEach(i -> call(trial, "get_record", Map.of("collection", "c", "key", "r" + i)));
  }

  static void configure(CaseTrial trial) {
    trial.timeEach(
        i ->
            call(
                trial,
                "configure",
                Map.of("kind", "queue", "queue", "q" + i, "settings", Map.of())));
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
