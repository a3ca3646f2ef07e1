package io.restante.delivery.transfer;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.platform.backoff.SendThreads;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.list.ListChunks;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ShutdownTimeout;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Keeps a {@link ForwardWorker} running for each forward, on every node. There is no leader: the
 * leases distribute the messages.
 */
@Singleton
@Startup
@DependsOn("CommandWorkers")
@TransactionManagement(TransactionManagementType.BEAN)
public class Forwarders {

  private final Map<Long, ForwardWorker> forwarders = new HashMap<>();
  private final AtomicLong failing = new AtomicLong();
  private ExecutorService threads;
  private BatchScheduler scheduler;

  @Inject private ForwardStore store;
  @Inject private ForwardBatches batches;
  @Inject private PeerRegistry peers;
  @Inject private ArrivalNotifier arrivals;
  @Inject private MeterFactory meters;
  @Inject private Clock clock;
  @Resource private ManagedThreadFactory threadFactory;

  /** Reads the settings, so that a wrong one stops the deployment. */
  @PostConstruct
  void start() {
    peers.config();
    threads =
        SendThreads.upTo(BatchScheduler.MAX_THREADS, NamedThreads.of(threadFactory, "forwards"));
    scheduler = new BatchScheduler(threads);
    meters.gauge(
        new MetricDefinition("restante_transfer_failing", "Forwards that back off"), failing::get);
    batches.registerMeters();
  }

  /**
   * Starts the forwards that are new, or whose back-off has ended. Does not wait for their batches.
   */
  public void startDue() {
    Stream<Forward> all = ListChunks.read(store::after, Forward::queueId);
    Set<String> changedPeers = peers.takeChanged();
    Set<Long> deleted = new HashSet<>(forwarders.keySet());
    LongAdder backOffs = new LongAdder();
    all.forEach(
        forward -> {
          deleted.remove(forward.queueId());
          backOffs.add(forward.backOff().isFailing() ? 1 : 0);
          startIfDue(forward, changedPeers);
        });
    deleted.forEach(id -> forwarders.remove(id).stop());
    failing.set(backOffs.sum());
  }

  private void startIfDue(Forward forward, Set<String> changedPeers) {
    Optional<String> peer = Optional.ofNullable(forward.target().peer());
    boolean retries =
        forward.backOff().isFailing() && peer.filter(changedPeers::contains).isPresent();
    if (retries) {
      store.retry(forward.queueId());
    }
    if (retries || forward.backOff().isDue(clock.instant())) {
      forwarders
          .computeIfAbsent(forward.queueId(), id -> new ForwardWorker(id, batches, arrivals))
          .runOn(scheduler, forward);
    }
  }

  /** Ends the calls to peers, and gives their batches time to release the messages. */
  @PreDestroy
  void stop() {
    threads.shutdown();
    peers.close();
    Deadline deadline = ShutdownTimeout.FORWARDS.fromNow();
    try {
      threads.awaitTermination(deadline.millis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    threads.shutdownNow();
  }

  @ApplicationScoped
  static class Tasks {
    @Produces
    MaintenanceTask startDue(Forwarders forwarders) {
      return MaintenanceTask.at("*", "forward messages", forwarders::startDue);
    }
  }
}
