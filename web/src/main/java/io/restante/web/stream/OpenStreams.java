package io.restante.web.stream;

import io.restante.engine.notification.StreamConfig;
import io.restante.engine.notification.StreamEnd;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Keeps the open streams within the limits of their principals and of the node. Streams of
 * mailboxes and of topics count together. Streams are probed and ended outside the lock.
 */
final class OpenStreams<S extends OpenStreams.Member> {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

  /** A probe is a system call. So more streams than these are probed only once in the interval. */
  private static final int MAX_PROBES = 100;

  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  private final Set<S> all = ConcurrentHashMap.newKeySet();
  private final Map<String, Set<S>> byPrincipal = new HashMap<>();
  private final Map<Key, Set<S>> byKey = new HashMap<>();
  private final LongSupplier nanos;
  private long nextLargeProbe;

  /** A stream replaces those with the same key. */
  record Key(String principalId, Record address) {}

  /** A stream. It calls {@link OpenStreams#remove} when it ends. */
  interface Member {
    Key key();

    /** Probes the connection. Does not block. */
    boolean isDisconnected();

    void end(StreamEnd cause);
  }

  OpenStreams(LongSupplier nanos) {
    this.nanos = nanos;
    this.nextLargeProbe = nanos.getAsLong();
  }

  /** Returns a view that needs no lock. */
  Collection<S> all() {
    return all;
  }

  /**
   * Adds a stream. At a limit, first ends the streams whose clients have disconnected.
   *
   * @throws RestanteException RESOURCE_EXHAUSTED if there is still no room. Nothing is replaced
   */
  void add(S stream, boolean wantsToReplace, StreamConfig limits) {
    // A node that starts holds requests, so it can run an abandoned one after its retry.
    boolean replaces = wantsToReplace && !stream.isDisconnected();
    List<S> replaced;
    try {
      replaced = admit(stream, replaces, limits);
    } catch (RestanteException full) {
      for (S other : toProbe(stream.key().principalId(), limits)) {
        if (other.isDisconnected()) {
          other.end(StreamEnd.DISCONNECTED);
        }
      }
      replaced = admit(stream, replaces, limits);
    }
    replaced.forEach(older -> older.end(StreamEnd.REPLACED));
  }

  synchronized boolean isAtLimit(String principalId, StreamConfig limits) {
    return ofPrincipal(principalId).size() >= limits.perPrincipal();
  }

  synchronized void remove(S stream) {
    if (all.remove(stream)) {
      removeFrom(byPrincipal, stream.key().principalId(), stream);
      removeFrom(byKey, stream.key(), stream);
    }
  }

  /** Returns the replaced streams. Of two streams that replace at the same time, one stays. */
  private synchronized List<S> admit(S stream, boolean replaces, StreamConfig limits) {
    Key key = stream.key();
    List<S> replaced = replaces ? List.copyOf(byKey.getOrDefault(key, Set.of())) : List.of();
    if (ofPrincipal(key.principalId()).size() - replaced.size() >= limits.perPrincipal()) {
      throw exhausted("This principal has too many open event streams. Close one and try again.");
    }
    if (all.size() - replaced.size() >= limits.perNode()) {
      throw exhausted("This node has too many open event streams. Try again later.");
    }
    replaced.forEach(this::remove);
    all.add(stream);
    byPrincipal.computeIfAbsent(key.principalId(), absent -> new HashSet<>(2)).add(stream);
    byKey.computeIfAbsent(key, absent -> new HashSet<>(2)).add(stream);
    return replaced;
  }

  private synchronized List<S> toProbe(String principalId, StreamConfig limits) {
    Set<S> own = ofPrincipal(principalId);
    Set<S> counted = own.size() >= limits.perPrincipal() ? own : all;
    if (counted.size() > MAX_PROBES) {
      long now = nanos.getAsLong();
      if (now - nextLargeProbe < 0) {
        return own.stream().limit(MAX_PROBES).toList();
      }
      nextLargeProbe = now + PROBE_INTERVAL.toNanos();
    }
    return List.copyOf(counted);
  }

  private Set<S> ofPrincipal(String principalId) {
    return byPrincipal.getOrDefault(principalId, Set.of());
  }

  private <K> void removeFrom(Map<K, Set<S>> index, K key, S stream) {
    Set<S> streams = index.get(key);
    streams.remove(stream);
    if (streams.isEmpty()) {
      index.remove(key);
    }
  }

  private static RestanteException exhausted(String detail) {
    return new RestanteException(ErrorCode.RESOURCE_EXHAUSTED, detail, RETRY_AFTER);
  }
}
