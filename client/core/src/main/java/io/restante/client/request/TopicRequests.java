package io.restante.client.request;

import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The requests for topics. Each method whose name ends in {@code Async} does the same as its
 * blocking form.
 */
public final class TopicRequests {
  static final String TOPIC = "/domains/{}/topics/{}";

  private final Transport transport;

  public TopicRequests(Transport transport) {
    this.transport = transport;
  }

  /** Sends one event. If the topic has it already, the receipt says {@code duplicate}. */
  public PublishReceipt publish(OutgoingEvent event) {
    return transport.send(single(event), ItemJson::publishReceipt);
  }

  public CompletableFuture<PublishReceipt> publishAsync(OutgoingEvent event) {
    return transport.sendAsync(single(event), ItemJson::publishReceipt);
  }

  /** Sends up to 100 events of one domain. Each is stored or refused by itself. */
  public List<ItemResult<PublishReceipt>> publish(List<OutgoingEvent> events) {
    return transport.send(batch(events), ItemResult.ofBatch(ItemJson::publishReceipt));
  }

  public CompletableFuture<List<ItemResult<PublishReceipt>>> publishAsync(
      List<OutgoingEvent> events) {
    return transport.sendAsync(batch(events), ItemResult.ofBatch(ItemJson::publishReceipt));
  }

  private static Request single(OutgoingEvent event) {
    return Request.post(TOPIC + "/events", event.topic().domain(), event.topic().topic())
        .body(ItemJson.content(event));
  }

  private static Request batch(List<OutgoingEvent> events) {
    String domain = ItemJson.domainOf(events.stream().map(event -> event.topic().domain()));
    return Request.post("/domains/{}/events", domain)
        .body(JsonObject.of("items", events.stream().map(ItemJson::item).toList()));
  }
}
