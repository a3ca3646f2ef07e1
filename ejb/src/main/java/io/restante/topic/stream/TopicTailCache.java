package io.restante.topic.stream;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.Caller;
import io.restante.engine.notification.LongPollRunner;
import io.restante.engine.notification.StreamClient;
import io.restante.engine.notification.StreamLimits;
import io.restante.engine.resource.ResourceId;
import io.restante.platform.config.HeapShare;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.PublishedEvent;
import io.restante.topic.service.TopicReader;
import io.restante.topic.store.TopicEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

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

  private record PageKey(TopicEntry topic, long after) {}

  private final Cache<PageKey, EventPage> pages =
      Caffeine.newBuilder()
          .expireAfterWrite(CACHE_TIMEOUT)
          .maximumWeight(MAX_CACHED_CHARACTERS)
          .weigher((PageKey place, EventPage page) -> weight(page))
          .build();

  /** Each of these polls has a waiting stream, so the limit of streams is also theirs. */
  private final Map<PageKey, SharedPoll> running = new HashMap<>();

  private static final class SharedPoll {
    final StreamClient client = new StreamClient(() -> {});
    final Set<CompletableFuture<EventPage>> streams =
        Collections.newSetFromMap(new IdentityHashMap<>());
  }

  /**
   * Waits for the page after a position. The page is empty if the wait ends without an event.
   * Completes with null if the read fails. The stream then reads by itself, because its filter may
   * exclude the cause of the failure. To stop waiting, the stream completes the future.
   */
  CompletableFuture<EventPage> after(TopicEntry topic, long position) {
    PageKey place = new PageKey(topic, position);
    CompletableFuture<EventPage> stream = new CompletableFuture<>();
    SharedPoll poll;
    boolean isFirst;
    synchronized (running) {
      EventPage cached = pages.getIfPresent(place);
      if (cached != null) {
        return CompletableFuture.completedFuture(cached);
      }
      isFirst = !running.containsKey(place);
      poll = running.computeIfAbsent(place, key -> new SharedPoll());
      poll.streams.add(stream);
    }
    var unused = stream.thenRun(() -> leave(place, poll, stream));
    if (isFirst) {
      CompletableFuture.completedStage(new Read(reader, place))
          .thenCompose(read -> polls.watch(read, limits.config().heartbeat(), poll.client))
          .whenComplete((page, failure) -> finish(place, poll, page));
    }
    return stream;
  }

  private void finish(PageKey place, SharedPoll poll, EventPage page) {
    List<CompletableFuture<EventPage>> streams;
    synchronized (running) {
      if (page != null && page.position() > place.after()) {
        pages.put(place, page);
      }
      running.remove(place, poll);
      streams = List.copyOf(poll.streams);
    }
    streams.forEach(stream -> stream.complete(page));
  }

  /** The last stream ends the poll. */
  @SuppressWarnings("CollectionUndefinedEquality") // A stream is known by its own future.
  private void leave(PageKey place, SharedPoll poll, CompletableFuture<EventPage> stream) {
    synchronized (running) {
      poll.streams.remove(stream);
      if (!poll.streams.isEmpty() || !running.remove(place, poll)) {
        return;
      }
    }
    poll.client.disconnect();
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
    public Optional<Caller> caller() {
      return Optional.empty();
    }

    @Override
    public ResourceId resource() {
      return place.topic().resource();
    }

    @Override
    public CompletionStage<LongPollRunner.Attempt<EventPage>> read(ResourceId resource) {
      EventPage page = reader.page(place.topic(), EventQuery.after(place.after()), PAGE_BYTES);
      boolean found = page.position() > place.after();
      return CompletableFuture.completedStage(
          new LongPollRunner.Attempt<>(page, found, page.lastPosition() + 1));
    }
  }
}
