package io.restante.platform.change;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.platform.list.ListChunks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cache of rows that learns of their changes on all nodes, from the {@link ChangeTracker}.
 *
 * <p>No caller gets the result of a read that began before its call. A slow load may overwrite a
 * newer entry, which is harmless: each entry has the time at which its read began.
 *
 * @param <K> the key
 * @param <V> the value
 */
public final class TrackedCache<K, V> {
  private static final int MAX_ENTRIES = 100_000;
  private static final int REFRESH_BATCH_SIZE = 1_000;

  private final ChangeTracker tracker;
  private final CacheSource<K, V> source;
  private final Cache<K, CachedRead<V>> entries;

  /** The result of a read. Value and change are null if it has found nothing. */
  private static final class CachedRead<V> {
    final V value;
    final Change evictedBy;

    /** A refresh changes it in place, so that it does not count as a use of the entry. */
    volatile long readAt;

    CachedRead(V value, Change evictedBy, long readAt) {
      this.value = value;
      this.evictedBy = evictedBy;
      this.readAt = readAt;
    }
  }

  TrackedCache(ChangeTracker tracker, CacheSource<K, V> source) {
    this.tracker = tracker;
    this.source = source;
    this.entries =
        Caffeine.newBuilder()
            .ticker(tracker::now)
            .expireAfterAccess(ChangeTracker.MAX_AGE)
            .maximumWeight(MAX_ENTRIES)
            .<K, CachedRead<V>>weigher(
                (key, read) -> read.value == null ? 1 : source.weight(read.value))
            .build();
  }

  /** Returns the value of a key. Loads it unless the cache has a valid entry. */
  public Optional<V> get(K key) {
    CachedRead<V> known = entries.getIfPresent(key);
    if (known != null && isValid(known)) {
      return Optional.ofNullable(known.value);
    }
    return load(key);
  }

  /** Loads the value of a key, and replaces its entry. */
  public Optional<V> load(K key) {
    long began = tracker.now();
    Optional<V> found = source.load(key);
    if (found.isPresent() || source.cachesAbsence()) {
      entries.put(key, entry(key, found.orElse(null), began));
    } else {
      entries.invalidate(key);
    }
    return found;
  }

  /** Removes an entry on this node only. */
  public void invalidate(K key) {
    entries.invalidate(key);
  }

  boolean isPolled() {
    return source.isPolled();
  }

  /** Reads all values again, in batches, and notifies the listeners of each difference. */
  void refresh() {
    List<Map.Entry<K, CachedRead<V>>> present =
        entries.asMap().entrySet().stream().filter(each -> each.getValue().value != null).toList();
    for (List<Map.Entry<K, CachedRead<V>>> batch : ListChunks.of(present, REFRESH_BATCH_SIZE)) {
      Map<K, V> cached = new HashMap<>();
      batch.forEach(each -> cached.put(each.getKey(), each.getValue().value));
      long began = tracker.now();
      Map<K, V> current = source.reload(cached);
      batch.forEach(
          each -> update(each.getKey(), each.getValue(), current.get(each.getKey()), began));
    }
  }

  private void update(K key, CachedRead<V> known, V current, long readAt) {
    if (known.value.equals(current)) {
      known.readAt = readAt;
      return;
    }
    if (current == null) {
      entries.asMap().remove(key, known);
    } else {
      entries.asMap().replace(key, known, entry(key, current, readAt));
    }
    tracker.report(known.evictedBy);
  }

  private CachedRead<V> entry(K key, V value, long readAt) {
    return new CachedRead<>(value, value == null ? null : source.evictedBy(key, value), readAt);
  }

  private boolean isValid(CachedRead<V> known) {
    return known.value == null
        ? tracker.isAbsenceValid(known.readAt)
        : tracker.isValid(known.evictedBy, known.readAt);
  }
}
