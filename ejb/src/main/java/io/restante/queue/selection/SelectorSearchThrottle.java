package io.restante.queue.selection;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.platform.config.HeapShare;
import io.restante.platform.job.NamedThreads;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/**
 * Throttles selector searches of more than one step, so that they do not slow other requests.
 *
 * <ul>
 *   <li>Their steps take turns on a quarter of the processors, however many clients search.
 *   <li>The node remembers how far they have come. So a client that keeps no cursor, or opens a new
 *       consumer for each receive, does not decrypt the whole queue again. An entry is what a
 *       cursor would be, and may be lost at any time.
 *   <li>A new search that repeats one without matches also takes a turn. Its clients would
 *       otherwise repeat it as fast as the node answers.
 * </ul>
 */
@ApplicationScoped
class SelectorSearchThrottle {
  private static final int ENTRY_BYTES = 256;

  /** Longer than the work of a receive that finds nothing. */
  private static final Duration IDLE_TURN_DELAY = Duration.ofMillis(5);

  private final Cache<Key, SearchProgress> reached =
      Caffeine.newBuilder()
          .maximumWeight(HeapShare.SELECTIONS.bytes())
          .<Key, SearchProgress>weigher(
              (key, value) -> ENTRY_BYTES + 2 * key.selector().length() + value.state().length)
          .expireAfterAccess(Duration.ofMinutes(5))
          .build();

  @Resource private ManagedThreadFactory factory;

  /** Its queue needs no limit, because each open receive has at most one step in it. */
  private ExecutorService threads;

  /** The searches with one key find the same messages. */
  record Key(long queueId, String principalId, String selector) {}

  private record SearchProgress(long place, boolean hasMatches, byte[] state) {}

  @PostConstruct
  void start() {
    threads =
        Executors.newFixedThreadPool(
            Math.max(1, Runtime.getRuntime().availableProcessors() / 4),
            NamedThreads.of(factory, "selectors"));
  }

  @PreDestroy
  void stop() {
    threads.shutdown();
  }

  Executor threads() {
    return threads;
  }

  /** Returns true if the node remembers a long search with this key, and it has found nothing. */
  boolean isFruitless(Key key) {
    SearchProgress other = reached.getIfPresent(key);
    return other != null && !other.hasMatches();
  }

  /** Returns the end of a turn in which the thread rests. */
  CompletionStage<Void> idleTurn() {
    return CompletableFuture.runAsync(
        () -> LockSupport.parkNanos(IDLE_TURN_DELAY.toNanos()), threads);
  }

  /** Lets a search continue where another one is, if that is further. */
  void catchUp(Key key, SelectorSearchState selection) {
    SearchProgress other = reached.getIfPresent(key);
    if (other != null && other.place() > selection.place() && !selection.hasDropped()) {
      selection.read(other.state());
    }
  }

  /**
   * Remembers a search.
   *
   * @param isLong false to store it only if an earlier search with its key was long
   */
  void remember(Key key, SelectorSearchState selection, boolean isLong) {
    if (selection.hasDropped()) {
      reached.invalidate(key);
    } else if (isLong || reached.getIfPresent(key) != null) {
      reached.put(
          key, new SearchProgress(selection.place(), selection.hasMatches(), selection.bytes()));
    }
  }
}
