package io.restante.web.topic;

import io.restante.topic.EventDetails;
import io.restante.topic.EventPage;
import io.restante.topic.PublishedEvent;
import io.restante.web.json.ProtectedParts;
import io.restante.web.json.RawJson;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An event of a topic.
 *
 * @param position rises in the order in which the events of the topic were published
 * @param sequence rises in the order in which events of all topics were published
 */
@Schema(name = "TopicEvent")
public record EventView(
    long position,
    long sequence,
    String eventId,
    String type,
    String key,
    Map<String, String> headers,
    @Schema(implementation = Object.class) RawJson payload,
    String contentType,
    int schemaVersion,
    Instant occurredAt,
    String correlationId,
    String causationId,
    Instant publishedAt,
    ProtectedParts redacted) {
  public static EventView of(PublishedEvent event) {
    EventDetails details = event.details();
    return new EventView(
        event.position(),
        event.sequence(),
        event.eventId(),
        event.type(),
        event.key(),
        event.headers(),
        new RawJson(event.payload()),
        event.contentType(),
        details.schemaVersion(),
        details.occurredAt(),
        details.correlationId(),
        details.causationId(),
        event.publishedAt(),
        ProtectedParts.of(event.redacted()));
  }

  /**
   * A page of events. {@code nextCursor} is present on the last page, too, to continue when more
   * events were published.
   */
  @Schema(name = "EventPage")
  public record Page(
      List<EventView> events,
      long firstPosition,
      long lastPosition,
      long generation,
      String nextCursor,
      boolean hasMore) {
    static Page of(EventPage page, String nextCursor) {
      return new Page(
          page.events().stream().map(EventView::of).toList(),
          page.firstPosition(),
          page.lastPosition(),
          page.generation(),
          nextCursor,
          page.hasMore());
    }
  }
}
