package io.restante.web.topic;

import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;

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
    Boolean latestPerKey) {
  TopicSettings applyTo(TopicSettings present) {
    return new TopicSettings(
        maxEvents == null ? present.maxEvents() : maxEvents,
        maxBytes == null ? present.maxBytes() : maxBytes,
        payloadLimitBytes == null ? present.payloadLimitBytes() : payloadLimitBytes,
        whenFull == null ? present.whenFull() : whenFull,
        retainSeconds == null ? present.retainSeconds() : retainSeconds,
        pinSeconds == null ? present.pinSeconds() : pinSeconds,
        maxGroups == null ? present.maxGroups() : maxGroups,
        latestPerKey == null ? present.latestPerKey() : latestPerKey);
  }
}
