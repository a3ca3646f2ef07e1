package io.restante.web.topic.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.identifier.Ids;
import io.restante.topic.EventDetails;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.web.json.RawJson;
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
  private final OriginalForm original;

  /**
   * @param literals the fields of the structured form that are not strings, and empty data
   * @param structured false for the binary form. JSON and text with a media type are read as such
   */
  CloudEvent(
      Map<String, String> attributes,
      EventData data,
      Map<String, RawJson> literals,
      boolean structured) {
    attributes.computeIfPresent(Attributes.TIME, (name, time) -> Attributes.time(time));
    Attributes.require(attributes);
    this.attributes = attributes;
    this.data = data;
    this.original = original(literals, structured);
  }

  private OriginalForm original(Map<String, RawJson> literals, boolean structured) {
    boolean typed = attributes.containsKey(Attributes.CONTENT_TYPE);
    OriginalForm.Data form = null;
    String spelling = null;
    if (data.sentBytes() == null) {
      form = data.base64() ? OriginalForm.Data.TEXT : null;
    } else if (!data.base64() && data.sentBytes().length > 0 && (structured || !typed)) {
      form = OriginalForm.Data.BYTES;
      String sent = new String(data.sentBytes(), UTF_8);
      spelling = sent.equals(data.text()) ? null : sent;
    }
    return new OriginalForm(
        literals, form, (!typed && data.contentType() != null) ? true : null, spelling);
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
        key == null ? null : Ids.require(Attributes.KEY, key),
        data.payload().text(),
        headers,
        EventDetails.NONE,
        OutgoingEvent.Expected.ANYTHING,
        original.toText(),
        null,
        null);
  }
}
