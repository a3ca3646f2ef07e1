package io.restante.client.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.error.RestanteClientException;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.queue.Delivery;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** One receive from several queues. The request ids of its lanes are derived from its key. */
record LaneReceive(Map<QueueAddress, ReceiveRequest> lanes, String key) {
  Request request() {
    return Request.post("/domains/{}/receive", domain())
        .withRequestId()
        .body(
            JsonObject.of("requestId", key)
                .with("lanes", lanes.keySet().stream().map(this::lane).toList()));
  }

  Map<QueueAddress, ItemResult<List<Delivery>>> results(JsonObject answer) {
    Map<QueueAddress, ItemResult<List<Delivery>>> results = new LinkedHashMap<>();
    for (JsonObject lane : answer.objects("lanes")) {
      results.put(new QueueAddress(domain(), lane.text("queue")), result(lane));
    }
    return results;
  }

  private String domain() {
    return ItemJson.domainOf(lanes.keySet().stream().map(QueueAddress::domain));
  }

  private JsonObject lane(QueueAddress queue) {
    ReceiveRequest request = lanes.get(queue);
    if (request.selector() != null) {
      throw new IllegalArgumentException(
          "A receive from several queues takes no selector. Receive from each queue alone.");
    }
    String derived = UUID.nameUUIDFromBytes((key + '/' + queue.queue()).getBytes(UTF_8)).toString();
    return JsonObject.of("queue", queue.queue())
        .with("requestId", Objects.requireNonNullElse(request.requestId(), derived))
        .with("maxMessages", request.maxMessages())
        .with("maxBytes", DeliveryRoutes.maxBytes(request))
        .with("complete", request.complete() ? true : null)
        .with("leaseSeconds", DeliveryRoutes.leaseSeconds(request));
  }

  private ItemResult<List<Delivery>> result(JsonObject lane) {
    String outcome = lane.text("outcome");
    if (outcome.equals("COMMITTED")) {
      return new ItemResult<>(lane.objects("deliveries", ItemJson::delivery), null);
    }
    JsonObject problem =
        lane.has("problem")
            ? lane.object("problem")
            : JsonObject.of("code", outcome)
                .with("detail", "The server has not finished this lane. Receive again.")
                .with("retryable", true);
    return new ItemResult<>(
        null,
        outcome.equals("UNKNOWN")
            ? new UnknownOutcomeException(problem, key, null)
            : RestanteClientException.of(problem));
  }
}
