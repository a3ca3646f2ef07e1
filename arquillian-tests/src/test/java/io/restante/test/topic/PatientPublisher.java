package io.restante.test.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.durability.Retries;
import io.restante.test.harness.Reply;
import io.restante.test.topic.Publisher.Published;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A publisher that repeats each request until the server has published its events. So a test can
 * kill the server, or keep the topic full. All events have the same key.
 *
 * @param number a different number for each publisher
 */
record PatientPublisher(RestTopic topic, int number) {

  /**
   * Publishes single events and batches, one request after another. Returns the events in this
   * order.
   */
  List<Published> publishWhile(BooleanSupplier condition) {
    Random random = new Random(number);
    List<Published> published = new ArrayList<>();
    while (condition.getAsBoolean()) {
      int first = published.size();
      int events = 1 + random.nextInt(4);
      JsonNode answer = Retries.untilAdmitted(() -> publish(first, events)).json();
      (events == 1 ? List.of(answer) : answer.path("items"))
          .forEach(event -> published.add(Published.of(event)));
    }
    return published;
  }

  private Reply publish(int first, int events) {
    Map<String, String> key = Map.of("key", "k" + number);
    return events == 1
        ? topic.publish(id(first), key)
        : topic.publishBatch(
            IntStream.range(first, first + events)
                .mapToObj(event -> topic.item(id(event), key))
                .toList());
  }

  private String id(int event) {
    return number + "-" + event;
  }
}
