package io.restante.web.topic;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.restante.error.ValidationFailedException;
import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;
import io.restante.web.json.ProtectedParts;
import io.restante.web.request.Defaults;
import java.util.List;

/**
 * The settings of a topic to create or change. An absent field keeps its value, or gets the default
 * in a new topic.
 *
 * @param maxLostEvents the {@code latestEvents} that a caller has seen who ends {@code
 *     latestPerKey}
 */
public record TopicRequest(
    Long maxEvents,
    Long maxBytes,
    Integer payloadLimitBytes,
    WhenFull whenFull,
    Long retainSeconds,
    Long pinSeconds,
    Integer maxGroups,
    Boolean latestPerKey,
    List<String> filterHeaders,
    @JsonProperty("protected") ProtectedParts protection,
    Long maxLostEvents) {
  /** Returns the most latest events that this request may delete, or null for any number. */
  Long limitOfLoss() {
    if (maxLostEvents != null && (maxLostEvents < 0 || !Boolean.FALSE.equals(latestPerKey))) {
      throw new ValidationFailedException(
          "maxLostEvents", "must not be negative, and needs latestPerKey false");
    }
    return maxLostEvents;
  }

  TopicSettings applyTo(TopicSettings present) {
    long bytes = maxBytes == null ? present.maxBytes() : maxBytes;
    int usual = TopicSettings.DEFAULT.payloadLimitBytes();
    return new TopicSettings(
        maxEvents == null ? present.maxEvents() : maxEvents,
        bytes,
        payloadLimitBytes == null
            ? (int) Defaults.atMost(present.payloadLimitBytes(), usual, present.maxBytes(), bytes)
            : payloadLimitBytes,
        whenFull == null ? present.whenFull() : whenFull,
        retainSeconds == null ? present.retainSeconds() : retainSeconds,
        pinSeconds == null ? present.pinSeconds() : pinSeconds,
        maxGroups == null ? present.maxGroups() : maxGroups,
        latestPerKey == null ? present.latestPerKey() : latestPerKey,
        filterHeaders == null ? present.filterHeaders() : filterHeaders);
  }
}
