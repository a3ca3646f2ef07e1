package io.restante.web.mcp;

import io.restante.web.json.UnreadJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The limit of pages, which keeps a result small enough for the context of a model. An item that is
 * larger than the limit comes alone.
 */
final class Pages {

  private static final int MAX_BYTES = 256 << 10;
  private static final UnreadJson ONE = UnreadJson.of(1);

  private Pages() {}

  /**
   * Reads a page. If it is too large, reads it again with a lower {@code limit}, because only the
   * route can make the cursor that continues the shorter page.
   */
  static CompletionStage<ToolResult> read(RouteCall call) {
    if (!call.route().queryParameters().containsKey("limit")) {
      return call.send();
    }
    return call.send()
        .thenCompose(
            page -> {
              int excess = page.body().bytes().length - MAX_BYTES;
              List<UnreadJson> items = excess > 0 ? items(page) : List.of();
              if (items.size() <= 1) {
                return CompletableFuture.completedStage(page);
              }
              String limit = Integer.toString(fitting(items, excess));
              return read(call.with(call.input().withValue("limit", limit)));
            });
  }

  /** Receives with a {@code maxBytes} within the limit. The lanes of queues share the limit. */
  static CompletionStage<ToolResult> receive(RouteCall call) {
    Map<String, UnreadJson> body = new LinkedHashMap<>(call.input().body());
    if (call.route().pathParameters().contains("group")) {
      body = limited(body, "maxEvents", MAX_BYTES);
    } else {
      body.computeIfPresent("lanes", (name, lanes) -> lanes.isArray() ? shared(lanes) : lanes);
    }
    return call.with(call.input().withBody(body)).send();
  }

  private static List<UnreadJson> items(ToolResult page) {
    return page.body().fields().values().stream()
        .filter(UnreadJson::isArray)
        .findFirst()
        .map(UnreadJson::elements)
        .orElse(List.of());
  }

  private static int fitting(List<UnreadJson> items, int excess) {
    int count = items.size();
    int removed = 0;
    while (count > 1 && removed < excess) {
      count--;
      removed += items.get(count).bytes().length;
    }
    return count;
  }

  private static UnreadJson shared(UnreadJson array) {
    List<UnreadJson> lanes = array.elements();
    return UnreadJson.of(
        lanes.stream()
            .map(
                lane ->
                    lane.isObject()
                        ? limited(lane.fields(), "maxMessages", MAX_BYTES / lanes.size())
                        : lane)
            .toList());
  }

  /** Keeps a malformed {@code maxBytes}, so that the route refuses it. */
  private static Map<String, UnreadJson> limited(
      Map<String, UnreadJson> request, String count, int limit) {
    UnreadJson wanted = request.get("maxBytes");
    boolean single = request.getOrDefault(count, ONE).equals(ONE);
    Map<String, UnreadJson> limited = new LinkedHashMap<>(request);
    if (wanted == null || (!single && isAbove(wanted, limit))) {
      limited.put("maxBytes", UnreadJson.of(limit));
    }
    return limited;
  }

  private static boolean isAbove(UnreadJson number, int limit) {
    try {
      return Double.parseDouble(number.text()) > limit;
    } catch (NumberFormatException notNumber) {
      return false;
    }
  }
}
