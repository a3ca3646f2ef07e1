package io.restante.test.subqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Messages with priorities and fairness keys. */
public final class Sends {
  private Sends() {}

  /** Sends messages in batches. Their ids are the prefix and a number. */
  public static void all(
      RestQueue queue, String prefix, int count, IntFunction<Map<String, ?>> fields) {
    for (int from = 0; from < count; from += 100) {
      List<Map<String, Object>> items = new ArrayList<>();
      for (int i = from; i < Math.min(count, from + 100); i++) {
        Map<String, Object> item = RestQueue.message(prefix + i, fields.apply(i));
        item.put("queue", queue.name());
        items.add(item);
      }
      Reply reply =
          queue.caller().post("/domains/" + queue.domain() + "/messages", Map.of("items", items));
      assertThat(reply.expect(200).json().findValuesAsText("status")).containsOnly("201");
    }
  }

  /** Sends messages whose ids are their key and a number. */
  static void ofKey(RestQueue queue, String key, int count) {
    all(queue, key, count, i -> Map.of("fairnessKey", key));
  }

  static List<RestQueue.Given> receive(RestQueue queue, int most) {
    return RestQueue.deliveries(queue.receive(Map.of("maxMessages", most, "leaseSeconds", 300)));
  }

  static List<String> ids(List<RestQueue.Given> deliveries) {
    return deliveries.stream().map(RestQueue.Given::messageId).toList();
  }
}
