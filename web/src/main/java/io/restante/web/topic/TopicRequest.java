package io.restante.web.topic;

import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;
import java.util.List;

/**
 * The settings of a topic to create or change. An absent field keeps its value, or gets the default
 * in a new topic.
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
    List<String> filterHeaders) {
  TopicSettings applyTo(TopicSettings present) {
    return new TopicSettings(
        maxEvents == null ? present.maxEvents() : maxEvents,
        maxBytes == null ? present.maxBytes() : maxBytes,
        payloadLimitBytes == null ? present.payloadLimitBytes() : payloadLimitBytes,
        whenFull == null ? present.whenFull() : whenFull,
        retainSeconds == null ? present.retainSeconds() : retainSeconds,
        pinSeconds == null ? present.pinSeconds() : pinSeconds,
        maxGroups == null ? present.maxGroups() : maxGroups,
        latestPerKey == null ? present.latestPerKey() : latestPerKey,
        filterHeaders == null ? present.filterHeaders() : filterHeaders);
  }
}
