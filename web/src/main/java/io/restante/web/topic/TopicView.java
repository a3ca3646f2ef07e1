package io.restante.web.topic;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.restante.engine.resource.ResourcePage;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.precondition.TaggedSettings;
import io.restante.topic.NeededBy;
import io.restante.topic.TopicSettings;
import io.restante.topic.TopicState;
import io.restante.web.json.ProtectedParts;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The settings and counters of a topic.
 *
 * @param inconsistent true if the counters do not match the events. Then the topic accepts no
 *     writes until it is repaired
 * @param lastPosition the position of the last event. It is less than {@code firstPosition} if the
 *     topic has no events
 * @param lastGroup the number of the newest group. Only the GET of one topic has it
 */
@Schema(name = "Topic")
public record TopicView(
    String domain,
    String topic,
    @JsonUnwrapped TopicSettings settings,
    boolean paused,
    boolean inconsistent,
    long generation,
    long firstPosition,
    long lastPosition,
    long storedEvents,
    long storedBytes,
    long latestEvents,
    long latestBytes,
    long groups,
    Long lastGroup,
    NeededBy neededBy,
    Instant createdAt,
    @JsonProperty("protected") ProtectedParts protection,
    long fullPercent,
    String etag)
    implements TaggedSettings {
  static TopicView of(TopicState state) {
    return of(state, null);
  }

  static TopicView of(TopicState state, Long lastGroup) {
    return new TopicView(
        state.address().domain(),
        state.address().topic(),
        state.settings(),
        state.paused(),
        state.inconsistent(),
        state.generation(),
        state.firstPosition(),
        state.lastPosition(),
        state.storedEvents(),
        state.storedBytes(),
        state.latestEvents(),
        state.latestBytes(),
        state.groups(),
        lastGroup,
        state.neededBy(),
        state.createdAt(),
        ProtectedParts.of(state.protection()),
        fullPercent(state),
        SettingsTag.of(state));
  }

  /** The latest events have quotas of their own, as large as those of the retained events. */
  private static long fullPercent(TopicState state) {
    return Math.max(
        100 * Math.max(state.storedEvents(), state.latestEvents()) / state.settings().maxEvents(),
        100 * Math.max(state.storedBytes(), state.latestBytes()) / state.settings().maxBytes());
  }

  /** A page of the topics of a domain. */
  @Schema(name = "TopicPage")
  public record Page(List<TopicView> topics, long total, boolean hasMore, String nextCursor) {
    static Page of(ResourcePage<TopicState> page) {
      return new Page(
          page.items().stream().map(TopicView::of).toList(),
          page.total(),
          page.hasMore(),
          page.nextCursor());
    }
  }
}
