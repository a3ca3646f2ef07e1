package io.restante.platform.change;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers when each principal and resource was last evicted from the caches, in the nanoseconds
 * of a ticker. Reads take no lock.
 *
 * <p>The times are kept in two generations. When the newer one is full, the older one is dropped,
 * and all reads that began before its end count as evicted.
 */
final class EvictionTimes {
  /**
   * @param floor all reads that began until this time are evicted
   * @param boundary the end of the older generation
   */
  private record Generations(
      long floor, Map<Change, Long> older, long boundary, Map<Change, Long> newer) {}

  private final int generationSize;
  private volatile Generations times;
  private volatile long latest;

  EvictionTimes(int generationSize, long now) {
    this.generationSize = generationSize;
    this.times = new Generations(now, Map.of(), now, new ConcurrentHashMap<>());
    this.latest = now;
  }

  synchronized void evict(Change change, long now) {
    long time = now - latest > 0 ? now : latest;
    latest = time;
    Generations before = times;
    if (change.equals(Change.ALL)) {
      times = new Generations(time, Map.of(), time, new ConcurrentHashMap<>());
      return;
    }
    before.newer().put(change, time);
    if (before.newer().size() >= generationSize) {
      times = new Generations(before.boundary(), before.newer(), time, new ConcurrentHashMap<>());
    }
  }

  boolean isAnyEvictedSince(long readAt) {
    return latest - readAt >= 0;
  }

  boolean isEvictedSince(Change change, long readAt) {
    if (!isAnyEvictedSince(readAt)) {
      return false;
    }
    Generations known = times;
    Long time = known.newer().getOrDefault(change, known.older().get(change));
    return (time == null ? known.floor() : time) - readAt >= 0;
  }
}
