package io.restante.topic.stream;

import com.github.benmanes.caffeine.cache.AsyncCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.engine.notification.LongPollRunner;
import io.restante.engine.notification.StreamLimits;
import io.restante.engine.resource.ResourceId;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.config.HeapShare;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.PublishedEvent;
import io.restante.topic.service.TopicReader;
import io.restante.topic.store.TopicEntry;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Caches the pages at the ends of topics, so that a node reads each page once for all its event
 * streams.
 *
 * <p>Streams at the same position share one long poll without a filter. Its page takes all of them
 * to the same next position. The page is kept for a short time, for streams that are still writing
 * the previous one.
 */
@ApplicationScoped
class TopicTailCache {
  /** The size of a stream's page. A slow client holds one page in the node's memory. */
  static final int PAGE_BYTES = 256 << 10;

  private static final Duration CACHE_TIMEOUT = Duration.ofSeconds(10);
  private static final long MAX_CACHED_CHARACTERS = HeapShare.STREAMS.bytes() / Character.BYTES;

  /** The estimated size of an event without payload and headers. */
  private static final int EVENT_OVERHEAD = 512;

  private static final int HEADER_OVERHEAD = 128;

  @Inject private TopicReader reader;
  @Inject private LongPollRunner polls;
  @Inject private StreamLimits limits;

  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  private record PageKey(TopicEntry topic, long after) {}

  private final AsyncCache<PageKey, EventPage> pages =
      Caffeine.newBuilder()
          .expireAfterWrite(CACHE_TIMEOUT)
          .maximumWeight(MAX_CACHED_CHARACTERS)
          .weigher((PageKey place, EventPage page) -> weight(page))
          .buildAsync();

  /**
   * Waits for the page after a position. Completes with null if no event arrives in time, or if the
   * read fails. The stream then reads by itself, because its filter may exclude the cause of the
   * failure.
   */
  CompletionStage<EventPage> after(TopicEntry topic, long position, Duration wait) {
    return pages
        .get(new PageKey(topic, position), (place, unused) -> poll(place))
        .copy()
        .completeOnTimeout(null, wait.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Reads on another thread, because the cache holds a lock. The cache does not keep null. */
  private CompletableFuture<EventPage> poll(PageKey place) {
    return CompletableFuture.completedFuture(new Read(reader, place))
        .thenComposeAsync(read -> polls.run(read, limits.config().heartbeat()), executor)
        .exceptionally(failure -> null);
  }

  private static int weight(EventPage page) {
    int weight = EVENT_OVERHEAD;
    for (PublishedEvent event : page.events()) {
      weight += EVENT_OVERHEAD + event.payload().length();
      weight += event.amqp() == null ? 0 : event.amqp().size();
      for (Map.Entry<String, String> header : event.headers().entrySet()) {
        weight += HEADER_OVERHEAD + header.getKey().length() + header.getValue().length();
      }
    }
    return weight;
  }

  /** A read without a caller. Each stream checks its own grant. */
  private record Read(TopicReader reader, PageKey place) implements LongPollRunner.Poll<EventPage> {
    @Override
    public ResourceId resource() {
      return place.topic().resource();
    }

    @Override
    public LongPollRunner.Attempt<EventPage> read(ResourceId resource) {
      EventPage page = reader.page(place.topic(), EventQuery.after(place.after()), PAGE_BYTES);
      boolean found = page.position() > place.after();
      return new LongPollRunner.Attempt<>(found ? page : null, found, page.lastPosition() + 1);
    }
  }
}
