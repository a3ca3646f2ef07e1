package io.restante.engine.notification;

import io.restante.engine.resource.ResourceId;
import io.restante.platform.change.NotificationSwitch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The notifications of one node, without threads, on tables in memory. */
final class SimulatedNode {
  static final Duration LONG = Duration.ofHours(1);
  static final Duration STEP = Duration.ofMillis(40);

  final ArrivalNotifier arrivals;
  final List<Collection<ResourceId>> comparisons = new ArrayList<>();
  boolean switchedOn = true;
  boolean comparesPeriodically;

  private final Tables tables;
  private final ArrivalPoller poller;

  SimulatedNode(Tables tables) {
    this.tables = tables;
    InstantSource time = () -> Instant.EPOCH.plusNanos(tables.nanoTime);
    arrivals =
        new ArrivalNotifier(
            new NotificationSwitch() {
              @Override
              public boolean isOn() {
                return switchedOn;
              }
            },
            time.withZone(ZoneOffset.UTC));
    ArrivalReader reader =
        new ArrivalReader() {
          @Override
          public Map<ResourceId, Long> sequences(Collection<ResourceId> resources) {
            tables.onStatement.run();
            comparisons.add(resources);
            return resources.stream().collect(Collectors.toMap(id -> id, tables::sequence));
          }
        };
    poller = new ArrivalPoller(arrivals, tables, reader, () -> comparesPeriodically);
  }

  void commit(ResourceId resource) {
    tables.raise(resource);
    arrivals.committed(resource);
  }

  CompletableFuture<Boolean> await(ResourceId resource) {
    return arrivals.listen(resource).await(tables.sequence(resource), LONG).toCompletableFuture();
  }

  void announce() {
    if (switchedOn) {
      arrivals.announcer().next(tables.nanoTime).ifPresent(tables::write);
    }
  }

  void poll() {
    poller.poll(tables.nanoTime);
  }

  /**
   * The tables and the time of all nodes. The ring buffer is small, so that readers fall behind.
   */
  static final class Tables extends AnnouncementStore {
    private static final int SLOTS = 4;

    final List<Announcement> rows = new ArrayList<>();
    private final Map<ResourceId, Long> sequences = new HashMap<>();
    Runnable onStatement = () -> {};
    long nanoTime;

    long sequence(ResourceId resource) {
      return sequences.getOrDefault(resource, 0L);
    }

    void raise(ResourceId resource) {
      sequences.merge(resource, 1L, Long::sum);
    }

    /** Lets nodes run without a fault. */
    void run(Duration time, List<SimulatedNode> nodes) {
      for (long step = 0; step < time.dividedBy(STEP); step++) {
        nanoTime += STEP.toNanos();
        nodes.forEach(SimulatedNode::announce);
        nodes.forEach(SimulatedNode::poll);
      }
    }

    @Override
    public void write(Announcement row) {
      onStatement.run();
      rows.removeIf(
          old -> old.announcer() == row.announcer() && (row.number() - old.number()) % SLOTS == 0);
      rows.add(row);
    }

    @Override
    public Map<Long, Long> lastNumbers() {
      onStatement.run();
      return rows.stream()
          .collect(Collectors.toMap(Announcement::announcer, Announcement::number, Math::max));
    }

    @Override
    public List<Announcement> after(Map<Long, Long> numbers) {
      onStatement.run();
      return rows.stream()
          .filter(row -> row.number() > numbers.getOrDefault(row.announcer(), Long.MAX_VALUE))
          .sorted(Comparator.comparingLong(Announcement::number))
          .toList();
    }

    @Override
    public void deleteThrough(long announcer, long number) {
      onStatement.run();
      rows.removeIf(row -> row.announcer() == announcer && row.number() <= number);
    }
  }
}
