package io.restante.engine.notification;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds arrivals without announcements: reads the sequences of awaited resources, and notifies the
 * consumers that have seen an earlier one. Only one thread may use this.
 */
final class ArrivalComparison {
  private static final int MAX_RESOURCES_PER_QUERY = 1_000;

  private final ArrivalNotifier arrivals;
  private final ArrivalReader reader;
  private final Map<ResourceKind, Set<ResourceId>> pending = new EnumMap<>(ResourceKind.class);

  ArrivalComparison(ArrivalNotifier arrivals, ArrivalReader reader) {
    this.arrivals = arrivals;
    this.reader = reader;
    for (ResourceKind kind : ResourceKind.values()) {
      pending.put(kind, new LinkedHashSet<>());
    }
  }

  void add(ResourceId resource) {
    pending.get(resource.kind()).add(resource);
  }

  /** Adds all awaited resources. A pending one keeps its place. */
  void addAll() {
    pending.forEach((kind, resources) -> resources.addAll(arrivals.awaited(kind)));
  }

  /** Begins again with each kind that has no pending resource. */
  void repeat() {
    pending.forEach(
        (kind, resources) -> {
          if (resources.isEmpty()) {
            resources.addAll(arrivals.awaited(kind));
          }
        });
  }

  /**
   * Compares the first pending resources. Each kind has its own query, the smallest first. So many
   * waiting groups do not delay the news of their topic.
   */
  void step() {
    pending.values().stream()
        .filter(resources -> !resources.isEmpty())
        .sorted(Comparator.comparingInt(Set::size))
        .forEach(this::compareFirst);
  }

  private void compareFirst(Set<ResourceId> resources) {
    List<ResourceId> first = resources.stream().limit(MAX_RESOURCES_PER_QUERY).toList();
    first.forEach(resources::remove);
    arrivals.notifyOfSequences(reader.sequences(first));
  }
}
