package io.restante.topic.administration;

import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.topic.GroupAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Warns of consumer groups that risk losing events, because they need an event older than half of
 * {@code pinSeconds}. The metric {@code restante_topic_pin_expiring} counts their topics. Each node
 * reads all topics with {@code pinSeconds}, without locks, and logs a topic once while the warning
 * lasts.
 */
@ApplicationScoped
class GroupRetentionWarnings {

  private static final Logger LOG =
      Logger.getLogger("io.restante.topic.administration.PinWarnings");
  private static final int TOPIC_PAGE_SIZE = 1_000;

  private final Set<Long> warned = ConcurrentHashMap.newKeySet();

  @Inject private TopicRetention retention;
  @Inject private MeterFactory meters;

  @PostConstruct
  void publish() {
    meters.gauge(
        new MetricDefinition(
            "restante_topic_pin_expiring",
            "Topics with a group that needs an event older than half of pinSeconds"),
        warned::size);
  }

  synchronized void refresh() {
    Set<Long> atRisk = new HashSet<>();
    long after = 0;
    List<Long> topics;
    do {
      topics = retention.topicsWithPinSeconds(after, TOPIC_PAGE_SIZE);
      for (long topic : topics) {
        retention
            .groupAtRisk(topic)
            .ifPresent(
                group -> {
                  atRisk.add(topic);
                  warn(topic, group);
                });
        after = topic;
      }
    } while (topics.size() == TOPIC_PAGE_SIZE);
    warned.retainAll(atRisk);
  }

  private void warn(long topic, GroupAddress group) {
    if (warned.add(topic)) {
      LOG.warnf(
          "The group %s/%s needs an event that is older than half of pinSeconds, and may lose it."
              + " Start its consumers, or raise pinSeconds of the topic.",
          group.domain(), group.resource());
    }
  }
}
