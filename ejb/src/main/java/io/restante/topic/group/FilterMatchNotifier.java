package io.restante.topic.group;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.topic.group.store.TopicSegment;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Notifies a waiting consumer when the topic has an event that the filter of its group selects. The
 * node reads each new event once, and compares it in memory with the filters of all groups that
 * wait.
 */
@ApplicationScoped
class FilterMatchNotifier {

  private static final Logger LOG = Logger.getLogger("io.restante.topic.group.SelectedArrivals");

  private static final int FETCH_SIZE = 2_000;

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /** Only a receive moves a group past excluded events, so that the topic need not keep them. */
  private static final Duration SKIP_DELAY = Duration.ofSeconds(10);

  private final Map<Long, Watch> watches = new ConcurrentHashMap<>();

  @Inject private ArrivalNotifier arrivals;
  @Inject private GroupReader reader;
  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  /** A consumer that waits. */
  final class WaitingConsumer {
    private final long topicId;
    private final ArrivalNotifier.Waiter waiter;
    private volatile ExcludedEventRange excluded;

    private WaitingConsumer(
        long topicId, ExcludedEventRange examined, ArrivalNotifier.Waiter waiter) {
      this.topicId = topicId;
      this.excluded = examined;
      this.waiter = waiter;
    }

    /** Stops waiting. Returns the events since the wait began, up to the first selected one. */
    ExcludedEventRange leave() {
      Watch watch = watches.get(topicId);
      if (watch != null && watch.waits.remove(this) && watch.waits.isEmpty()) {
        watch.joined.complete(null);
      }
      return excluded;
    }
  }

  /**
   * Begins to wait for a selected event after the examined ones.
   *
   * @param waiter is notified when there may be such an event
   */
  WaitingConsumer await(long topicId, ExcludedEventRange examined, ArrivalNotifier.Waiter waiter) {
    WaitingConsumer wait = new WaitingConsumer(topicId, examined, waiter);
    watches
        .compute(
            topicId,
            (id, present) -> {
              Watch watch = present == null ? new Watch(id) : present;
              watch.waits.add(wait);
              return watch;
            })
        .joined
        .complete(null);
    return wait;
  }

  /** The consumers that wait for one topic. At most one thread works for them. */
  private final class Watch {

    private final long topicId;
    private final Set<WaitingConsumer> waits = ConcurrentHashMap.newKeySet();

    /**
     * Starts the next comparison, because a new consumer may have missed events, or the last one
     * has left.
     */
    private volatile CompletableFuture<Void> joined = new CompletableFuture<>();

    private Watch(long topicId) {
      this.topicId = topicId;
      compareAfter(joined);
    }

    private void compareAfter(CompletionStage<?> signal) {
      signal.thenRunAsync(this::compare, executor).exceptionally(this::stop);
    }

    private void compare() {
      joined = new CompletableFuture<>();
      if (watches.compute(topicId, (id, watch) -> waits.isEmpty() ? null : watch) == null) {
        return;
      }
      ArrivalNotifier.Waiter waiter = arrivals.listen(ResourceKind.TOPIC.resource(topicId));
      try {
        compareAfter(
            waiter
                .await(notifySelected(waiter), arrivals.idleWait(POLL_INTERVAL))
                .runAfterEither(joined, waiter::leave));
      } catch (RuntimeException failure) {
        waiter.leave();
        throw failure;
      }
    }

    /** Returns the position after the last event that it has compared. */
    private long notifySelected(ArrivalNotifier.Waiter waiter) {
      List<WaitingConsumer> present = List.copyOf(waits);
      if (present.isEmpty()) {
        return 0;
      }
      long after = present.stream().mapToLong(wait -> wait.excluded.through()).min().orElseThrow();
      TopicSegment events = reader.eventsFrom(topicId, after, FETCH_SIZE);
      for (WaitingConsumer wait : present) {
        ExcludedEventRange excluded = wait.excluded.extend(events);
        boolean isFirst = wait.excluded.last() == null;
        wait.excluded = excluded;
        if (!excluded.covers(events)) {
          wait.waiter.complete();
        } else if (isFirst && excluded.last() != null) {
          wait.waiter.notifyWithin(SKIP_DELAY);
        }
      }
      if (events.events().size() >= FETCH_SIZE) {
        // The topic may have more events, and their notification is over.
        waiter.complete();
      }
      return events.end();
    }

    /** Lets all consumers receive again. If the failure lasts, their receives report it. */
    private Void stop(Throwable failure) {
      LOG.debugf("Cannot compare new events with filters: %s", failure.getClass().getName());
      watches.remove(topicId, this);
      waits.forEach(wait -> wait.waiter.complete());
      return null;
    }
  }
}
