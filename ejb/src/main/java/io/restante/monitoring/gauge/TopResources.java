package io.restante.monitoring.gauge;

import io.micrometer.core.instrument.Tags;
import io.restante.monitoring.gauge.GaugeReader.ResourceValues;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.Collectors;

/**
 * Keeps the {@value #MAX_RESOURCES} resources with the largest values of one gauge, to limit its
 * time series. Each gauge has its own ranking, so large queues do not hide a small queue whose
 * forward fails. Among equal values, the larger resource and then the older one comes first.
 */
final class TopResources {
  static final int MAX_RESOURCES = 100;

  private final int measure;
  private final Comparator<ResourceValues> order;

  /** The head is the first to be dropped. */
  private final PriorityQueue<ResourceValues> kept;

  /**
   * @param measure the index of a value
   */
  TopResources(int measure) {
    this.measure = measure;
    order =
        Comparator.<ResourceValues>comparingDouble(each -> each.values()[measure])
            .thenComparingDouble(each -> each.values()[0])
            .thenComparingLong(each -> -each.id());
    kept = new PriorityQueue<>(order);
  }

  void offer(ResourceValues resource) {
    if (Double.isNaN(resource.values()[measure])) {
      return;
    }
    if (kept.size() == MAX_RESOURCES && order.compare(resource, kept.peek()) > 0) {
      kept.remove();
    }
    if (kept.size() < MAX_RESOURCES) {
      kept.add(resource);
    }
  }

  Map<Tags, Double> values() {
    return kept.stream()
        .collect(Collectors.toMap(each -> Tags.of(each.labels()), each -> each.values()[measure]));
  }
}
