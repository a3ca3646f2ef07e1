package io.restante.web.topic;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import io.restante.topic.EventDetails;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.web.json.BatchItems;
import io.restante.web.json.RawJson;
import io.restante.web.request.Items;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An event to publish.
 *
 * @param topic only in a batch. Otherwise the path names the topic
 * @param payload any JSON value, or a string if there is a content type
 * @param expectedKeyPosition the position of the last retained event with the same key, 0 if there
 *     is none. If it is another one, the event is refused
 * @param expectedGeneration the generation of the topic. If it is another one, the event is refused
 */
@Schema(name = "PublishItem")
public record PublishRequest(
    String topic,
    String eventId,
    String type,
    String key,
    @Schema(implementation = Object.class) RawJson payload,
    String contentType,
    Map<String, String> headers,
    Integer schemaVersion,
    Instant occurredAt,
    String correlationId,
    String causationId,
    Long expectedKeyPosition,
    Long expectedGeneration) {
  public PublishRequest {
    payload = RawJson.withStandardBase64(contentType, payload);
  }

  /** Refuses a topic in the body. It could only contradict the path. */
  void requireNoTopic() {
    if (topic != null) {
      throw new ValidationFailedException("topic", "is not a known field");
    }
  }

  OutgoingEvent toEvent(TopicAddress address) {
    return new OutgoingEvent(
        address,
        eventId,
        type,
        key,
        payload == null ? null : payload.text(),
        headers,
        new EventDetails(
            schemaVersion == null ? 1 : schemaVersion, occurredAt, correlationId, causationId),
        new OutgoingEvent.Expected(expectedKeyPosition, expectedGeneration),
        null,
        contentType,
        null);
  }

  /**
   * The events to publish, up to 100. Each is stored or refused by itself.
   *
   * @param ordered if true, a refused item also refuses all later items of its topic
   */
  @Schema(name = "PublishBatchRequest")
  public record Batch(
      @JsonDeserialize(using = BatchItems.Deserializer.class) List<PublishRequest> items,
      Boolean ordered) {
    /**
     * Returns the event of each item, or the reason why it is refused. If an event is refused,
     * later ones with its key are refused, too.
     */
    public List<RequestDecision<OutgoingEvent>> toEvents(String domain) {
      Identifiers.require("domain", domain);
      return Items.convert(
          Items.require(items),
          item -> item.key() == null ? null : Arrays.asList(item.topic(), item.key()),
          item -> item.toEvent(new TopicAddress(domain, item.topic())));
    }

    ItemOrder order() {
      return ItemOrder.of(ordered, items, PublishRequest::topic);
    }

    /** Returns the event id of an item, or null if it is malformed. */
    String eventId(int item) {
      String eventId = items.get(item).eventId();
      return Ids.isValid(eventId) ? eventId : null;
    }
  }
}
