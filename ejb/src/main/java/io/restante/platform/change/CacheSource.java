package io.restante.platform.change;

import java.util.Map;
import java.util.Optional;

/**
 * Reads the values of a {@link TrackedCache}. Each read must run outside the transaction of its
 * caller, so that it sees all earlier commits and nothing else.
 *
 * @param <K> the key
 * @param <V> the value, which is compared by {@code equals}
 */
public interface CacheSource<K, V> {
  Optional<V> load(K key);

  /** Returns the current values of cached entries with one statement, as far as they exist. */
  Map<K, V> reload(Map<K, V> cached);

  /** Returns the change that evicts an entry. */
  Change evictedBy(K key, V value);

  /** Returns as how many entries a value counts for the limit of the cache. */
  default int weight(V value) {
    return 1;
  }

  /** Returns true if a missing value is cached too, for two seconds. */
  default boolean cachesAbsence() {
    return true;
  }

  /** Returns true if all entries are read every two seconds while the log is not trusted. */
  default boolean isPolled() {
    return false;
  }
}
