package io.restante.delivery.push;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.platform.backoff.SendThreads;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.list.ListChunks;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.platform.time.ShutdownTimeout;
import io.restante.platform.time.Ticker;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Keeps a {@link PushWorker} running for each push, on every node. There is no leader: the leases
 * distribute the messages.
 */
@ApplicationScoped
public class PushSupervisor {
  /**
   * These threads wait only for short statements. Each push has at most two tasks for them, and
   * each call one.
   */
  private static final int STEP_THREADS = 4;

  @Inject private PushStore store;
  @Inject private PushSourceFactory sources;
  @Inject private PushClient client;
  @Inject private WebhookIds ids;
  @Inject private SettingsReader settings;
  @Inject private ArrivalNotifier arrivals;
  @Inject private KeyRing keys;
  @Inject private MeterFactory meters;
  @Inject private Clock clock;
  @Inject private Ticker ticker;
  @Resource private ManagedThreadFactory threadFactory;

  private final Map<Long, PushWorker> workers = new HashMap<>();
  private final AtomicLong failing = new AtomicLong();

  /** Null before the start and after the stop. */
  private PushWorker.NodeServices node;

  /** Reads the settings, so that a wrong one stops the deployment. Starts no thread. */
  public synchronized void start(DeliveryJson json) {
    int threads = (int) settings.number("restante.push.threads", 64, 2, 256);
    client.open(json);
    startOn(
        new PushWorker.NodeServices(
            store,
            client,
            ids,
            client::setAlarm,
            new CallSlots(threads),
            SendThreads.upTo(STEP_THREADS, NamedThreads.of(threadFactory, "push-steps")),
            SendThreads.upTo(threads, NamedThreads.of(threadFactory, "push-calls")),
            arrivals::idleWait,
            keys,
            clock,
            ticker));
  }

  synchronized void startOn(PushWorker.NodeServices started) {
    meters.gauge(
        new MetricDefinition("restante_push_failing", "Pushes that back off"), failing::get);
    node = started;
  }

  /**
   * Leases no more, waits for the calls that run, and releases the messages of those that take too
   * long. To be called while the commands still run.
   */
  public void stop() {
    PushWorker.NodeServices stopped = endAll();
    if (stopped == null) {
      return;
    }
    try {
      stopped.slots().awaitFree(ShutdownTimeout.PUSH_CALLS.fromNow());
      client.close();
      stopped.slots().awaitFree(ShutdownTimeout.PUSH_RELEASES.fromNow());
    } catch (InterruptedException e) {
      client.close();
      Thread.currentThread().interrupt();
    }
    stopped.steps().shutdownNow();
    stopped.threads().shutdownNow();
  }

  /** Starts the pushes that are new, or whose back-off has ended. Does not wait for their calls. */
  void startDue() {
    ids.readUnlessKnown();
    Set<Long> deleted = runningIds();
    LongAdder backOffs = new LongAdder();
    ListChunks.read(store::after, push -> push.row().id())
        .forEach(
            push -> {
              deleted.remove(push.row().id());
              backOffs.add(push.backOff().isFailing() ? 1 : 0);
              follow(push);
            });
    deleted.forEach(this::end);
    failing.set(backOffs.sum());
  }

  private synchronized Set<Long> runningIds() {
    return new HashSet<>(workers.keySet());
  }

  private synchronized void follow(StoredPush push) {
    if (node == null) {
      return;
    }
    long id = push.row().id();
    if (!workers.containsKey(id) || !workers.get(id).runs(push)) {
      end(id);
      workers.put(id, new PushWorker(node, sources.of(push.source()), push));
    }
    workers.get(id).update(push);
  }

  private synchronized void end(long id) {
    Optional.ofNullable(workers.remove(id)).ifPresent(PushWorker::end);
  }

  /** Leases no more. Returns null if the node does not run. */
  synchronized PushWorker.NodeServices endAll() {
    PushWorker.NodeServices running = node;
    node = null;
    workers.values().forEach(PushWorker::end);
    return running;
  }

  @ApplicationScoped
  static class Tasks {
    @Produces
    MaintenanceTask startDue(PushSupervisor supervisor) {
      return MaintenanceTask.at("*", "push messages", supervisor::startDue);
    }
  }
}
