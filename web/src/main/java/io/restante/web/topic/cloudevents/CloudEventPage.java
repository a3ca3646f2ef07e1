package io.restante.web.topic.cloudevents;

import io.restante.content.Payloads;
import io.restante.topic.EventDetails;
import io.restante.topic.EventPage;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.web.json.Json;
import io.restante.web.json.RawJson;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A page of events as a batch of CloudEvents. Every event of a topic has a valid form in it. */
public final class CloudEventPage {
  /** The header with {@code hasMore}, because the body is only an array. */
  public static final String HAS_MORE = "Restante-Has-More";

  private static final MediaType TYPE = MediaType.valueOf(CloudEvent.BATCH);

  private CloudEventPage() {}

  /** Returns true if the header Accept prefers this form to plain JSON. */
  public static boolean isPreferred(HttpHeaders request) {
    return request.getAcceptableMediaTypes().stream()
        .takeWhile(type -> !type.isCompatible(MediaType.APPLICATION_JSON_TYPE))
        .anyMatch(TYPE::isCompatible);
  }

  /**
   * Returns the response.
   *
   * @param next the URI of the next page
   */
  public static Response response(TopicAddress topic, EventPage page, String next) {
    List<Map<String, Object>> events =
        page.events().stream().map(event -> fields(topic, event)).toList();
    StreamingOutput body = stream -> Json.write(events, stream);
    return Response.ok(body, TYPE)
        .header(HttpHeaders.LINK, "<" + next + ">; rel=\"next\"")
        .header(HAS_MORE, page.hasMore())
        .build();
  }

  private static Map<String, Object> fields(TopicAddress topic, PublishedEvent event) {
    Map<String, String> attributes = new HashMap<>(event.headers());
    attributes
        .entrySet()
        .removeIf(header -> !Attributes.isValid(header.getKey(), header.getValue()));
    String type = event.contentType();
    EventData data =
        EventData.ofPayload(
            new RawJson(event.payload()),
            type == null ? attributes.get(Attributes.CONTENT_TYPE) : type,
            type == null ? event.headers().containsKey(EventData.BASE64) : !Payloads.isText(type));
    Map<String, Object> fields = new TreeMap<>(attributes);
    boolean wasCloudEvent = wasCloudEvent(event, attributes);
    if (!wasCloudEvent) {
      EventDetails details = event.details();
      fields.put(Attributes.ID, event.eventId());
      fields.put(Attributes.SOURCE, "/domains/" + topic.domain() + "/" + topic.resource());
      fields.put(
          Attributes.TIME, Objects.requireNonNullElse(details.occurredAt(), event.publishedAt()));
      fields.putIfAbsent("correlationid", details.correlationId());
      fields.putIfAbsent("causationid", details.causationId());
      fields.putIfAbsent("schemaversion", details.schemaVersion());
    }
    if (event.redacted() != null) {
      fields.put("redacted", true);
    }
    fields.put(Attributes.VERSION, Attributes.SUPPORTED_VERSION);
    fields.put(Attributes.TYPE, event.type());
    fields.put(Attributes.KEY, event.key());
    fields.put(Attributes.POSITION, Long.toString(event.position()));
    fields.put(Attributes.CONTENT_TYPE, data.contentType());
    fields.put(data.base64() ? EventData.BASE64 : EventData.DATA, data.payload());
    fields.values().removeIf(value -> value == null || value.equals(EventData.NONE));
    if (wasCloudEvent) {
      OriginalForm.of(event.originalForm()).ifPresent(form -> form.restore(fields, data));
    }
    return fields;
  }

  private static boolean wasCloudEvent(PublishedEvent event, Map<String, String> attributes) {
    String source = attributes.get(Attributes.SOURCE);
    String id = attributes.get(Attributes.ID);
    return source != null && id != null && Attributes.eventId(source, id).equals(event.eventId());
  }
}
