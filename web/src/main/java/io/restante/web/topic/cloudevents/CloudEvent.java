package io.restante.web.topic.cloudevents;

import io.restante.identifier.Identifiers;
import io.restante.topic.EventDetails;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.util.HashMap;
import java.util.Map;

/** A CloudEvent to publish, independent of the form in which it arrived. */
public final class CloudEvent {
  /** The media type of one event in the structured form. */
  public static final String STRUCTURED = "application/cloudevents+json";

  /** The media type of an array of events in the structured form. */
  public static final String BATCH = "application/cloudevents-batch+json";

  private final Map<String, String> attributes;
  private final EventData data;

  CloudEvent(Map<String, String> attributes, EventData data) {
    Attributes.require(attributes);
    this.attributes = attributes;
    this.data = data;
  }

  /**
   * Returns the event for a topic. Its position in another topic is dropped.
   *
   * @throws io.restante.error.ValidationFailedException if it exceeds the limits of events
   */
  public OutgoingEvent toEvent(TopicAddress topic) {
    Map<String, String> headers = new HashMap<>(attributes);
    String type = headers.remove(Attributes.TYPE);
    String key = headers.remove(Attributes.KEY);
    headers.remove(Attributes.POSITION);
    if (data.contentType() != null) {
      headers.put(Attributes.CONTENT_TYPE, data.contentType());
    }
    if (data.base64()) {
      headers.put(EventData.BASE64, "true");
    }
    return new OutgoingEvent(
        topic,
        Attributes.eventId(headers.get(Attributes.SOURCE), headers.get(Attributes.ID)),
        type,
        key == null ? null : Identifiers.require(Attributes.KEY, key),
        data.payload().text(),
        headers,
        EventDetails.NONE,
        OutgoingEvent.Expected.ANYTHING);
  }
}
