package io.restante.platform.change;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.ReadBatcher;
import io.restante.platform.job.NamedThreads;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Lets the concurrent misses of a cache share a statement. After a start, each device misses its
 * token, its grants and its mailbox. Each read begins after its request, so a shared load is never
 * older than one of its own.
 */
@ApplicationScoped
public class SharedLoads {
  /**
   * Each waiting load holds its caller's thread, so few can wait. A load may wait for a table that
   * a migration has locked, so it gets as much time as a page of a pull.
   */
  private static final ReadBatcher.Limits LIMITS =
      new ReadBatcher.Limits(256, 10_000, Duration.ofMillis(250), Duration.ofSeconds(30));

  private static final int THREADS = 4;

  @Resource private ManagedThreadFactory threadFactory;

  private ExecutorService threads;

  /** A managed executor would not serve the accepted requests while the server is suspended. */
  @PostConstruct
  void start() {
    threads = Executors.newFixedThreadPool(THREADS, NamedThreads.of(threadFactory, "cache-loads"));
  }

  @PreDestroy
  void stop() {
    threads.shutdown();
  }

  /**
   * Returns a load of one key, which blocks. It fails as the read does, or with UNAVAILABLE.
   *
   * @param read returns the values of those keys that exist. No key may make it fail
   */
  public <K, V> Function<K, Optional<V>> of(Function<Collection<K>, Map<K, V>> read) {
    ReadBatcher<K, Optional<V>> batcher =
        new ReadBatcher<>(keys -> valuesOf(keys, read), threads, LIMITS);
    return key -> {
      try {
        return batcher.read(key).join();
      } catch (CompletionException failure) {
        throw refusal(failure);
      }
    };
  }

  private static <K, V> List<Optional<V>> valuesOf(
      List<K> keys, Function<Collection<K>, Map<K, V>> read) {
    Map<K, V> found = read.apply(new HashSet<>(keys));
    return keys.stream().map(key -> Optional.ofNullable(found.get(key))).toList();
  }

  private static RuntimeException refusal(CompletionException failure) {
    return switch (failure.getCause()) {
      case TimeoutException _, RejectedExecutionException _ ->
          new RestanteException(
              ErrorCode.UNAVAILABLE,
              "The database could not be read in time. Nothing was changed. Try again.",
              Duration.ofSeconds(1));
      case RuntimeException ofRead -> ofRead;
      default -> failure;
    };
  }
}
