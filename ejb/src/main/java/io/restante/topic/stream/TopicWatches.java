package io.restante.topic.stream;

import io.restante.access.Caller;
import io.restante.access.service.AccessRecheck;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.WaitingClient;
import io.restante.error.NotFoundException;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.service.TopicReader;
import io.restante.topic.service.TopicService;
import io.restante.topic.store.TopicEntry;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The callers that follow topics by event streams. A watch reads its own pages until it reaches the
 * end of the topic, and then uses {@link TopicTailCache}. While it waits, it has no thread and no
 * connection to the database.
 */
@ApplicationScoped
public class TopicWatches {
  /** A watch that falls further behind reads its own pages again, so that the database filters. */
  private static final int MAX_SHARED_LAG = 1_000;

  @Inject private TopicService topics;
  @Inject private TopicReader reader;
  @Inject private TopicTailCache shared;
  @Inject private ArrivalNotifier arrivals;

  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  /** Begins to follow a topic. Fails if a read with this query would fail. */
  public Watch open(Caller caller, TopicAddress address, EventQuery query) {
    TopicEntry topic = topics.requireReaderOfCurrent(caller, address);
    // After the stream has begun, its status cannot show a refusal.
    reader.page(topic, new EventQuery(query.after(), null, query.type(), query.key(), 1, null));
    return new Watch(caller, topic, query);
  }

  /**
   * The progress of a watch.
   *
   * @param events the next events that match, if any
   * @param position the watch has examined all events up to this position
   */
  public record Step(List<PublishedEvent> events, long position) {}

  /** A caller that follows a topic. Only one thread at a time may use this. */
  public final class Watch {
    private final Caller caller;
    private final TopicEntry topic;
    private EventQuery query;
    private boolean atEnd;

    private Watch(Caller caller, TopicEntry topic, EventQuery query) {
      this.caller = caller;
      this.topic = topic;
      this.query = query;
    }

    /**
     * Waits for the next page, which may be empty. Fails like a read, for example if the next event
     * was removed or the grant has ended.
     */
    public CompletionStage<Step> next(WaitingClient client) {
      if (!atEnd) {
        return CompletableFuture.completedStage(read(client));
      }
      CompletableFuture<EventPage> tail = shared.after(topic, query.after());
      Runnable endWait = () -> tail.complete(null);
      client.waits(endWait);
      Runnable endChecks =
          arrivals.checkAccess(
              caller,
              () -> {
                client.authenticate();
                requireSame(topics.checkReader(caller, topic.address()));
              },
              endWait);
      return tail.whenComplete((page, failure) -> endChecks.run())
          .thenApplyAsync(page -> page == null ? read(client) : share(page, client), executor);
    }

    private Step read(WaitingClient client) {
      EventPage page = reader.page(topic, query, TopicTailCache.PAGE_BYTES);
      atEnd = !page.hasMore();
      return advance(page.events(), page.position(), client);
    }

    private Step share(EventPage page, WaitingClient client) {
      atEnd = page.lastPosition() - page.position() <= MAX_SHARED_LAG;
      return advance(
          page.events().stream().filter(this::matches).toList(), page.position(), client);
    }

    private boolean matches(PublishedEvent event) {
      return (query.type() == null || query.type().equals(event.type()))
          && (query.key() == null || query.key().equals(event.key()));
    }

    private Step advance(List<PublishedEvent> events, long position, WaitingClient client) {
      if (!events.isEmpty()) {
        AccessRecheck.run(
            client::authenticate, () -> topics.requireReader(caller, topic.address()));
      }
      TopicEntry current = requireSame(topics.requireReader(caller, topic.address()));
      query = query.continueAfter(position);
      return new Step(topics.shownTo(caller, current, events), position);
    }

    /** The rows of a deleted topic stay for a while, and a new topic may have its name. */
    private TopicEntry requireSame(TopicEntry current) {
      if (current.id() != topic.id()) {
        throw new NotFoundException();
      }
      return current;
    }
  }
}
