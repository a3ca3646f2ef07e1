package io.restante.adapter;

import io.restante.platform.job.NamedThreads;
import io.restante.platform.time.ShutdownTimeout;
import io.restante.protocol.SerialExecutor;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Runs the tasks of JMS consumers and MDBs for the {@link LocalEngine}, and tracks the receives and
 * deliveries that still need its threads. The queue of the threads has at most one task for each
 * source.
 */
final class EngineThreads {

  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.amqp.adapter.EngineThreads");
  private static final int THREADS = 4;

  private final ThreadPoolExecutor threads;
  private final ScheduledThreadPoolExecutor timers;
  private final Set<CompletableFuture<?>> receives = ConcurrentHashMap.newKeySet();
  private final Set<LeasedDelivery> held = ConcurrentHashMap.newKeySet();
  private volatile boolean stopping;

  /** All threads start now, because a thread inherits from the one that makes it. */
  EngineThreads(ThreadFactory factory) {
    ThreadPoolExecutor.DiscardPolicy afterStop = new ThreadPoolExecutor.DiscardPolicy();
    threads =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            NamedThreads.of(factory, "jms"),
            afterStop);
    timers = new ScheduledThreadPoolExecutor(1, NamedThreads.of(factory, "jms-timer"), afterStop);
    threads.prestartAllCoreThreads();
    timers.prestartAllCoreThreads();
  }

  SerialExecutor newSerialExecutor(Runnable lastStep) {
    return new SerialExecutor(
        threads, lastStep, failure -> LOG.error("A task of a JMS consumer has failed.", failure));
  }

  /** Runs a task that does not wait, after a time. */
  void later(Duration delay, Runnable task) {
    var unused = timers.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Runs a task that may wait, after a time. */
  void runLater(Duration delay, Runnable task) {
    later(delay, () -> threads.execute(task));
  }

  /** Lets a receive fail at the stop. */
  @SuppressWarnings("CollectionUndefinedEquality") // The identity is meant.
  void watch(CompletableFuture<?> receive) {
    receives.add(receive);
    var unused = receive.whenComplete((page, failure) -> receives.remove(receive));
    if (stopping) {
      receive.completeExceptionally(ApplicationAccess.stopping());
    }
  }

  /** Lets the stop wait for a delivery. */
  void watch(LeasedDelivery message) {
    held.add(message);
    var unused = message.done().whenComplete((nothing, failure) -> held.remove(message));
  }

  /**
   * Ends the receives, and gives the deliveries a moment to commit. Releases the other messages, so
   * that their transactions fail. If that fails, their leases expire.
   */
  void stop() {
    stopping = true;
    receives.forEach(receive -> receive.completeExceptionally(ApplicationAccess.stopping()));
    awaitDeliveries(ShutdownTimeout.DELIVERIES);
    held.forEach(LeasedDelivery::release);
    awaitDeliveries(ShutdownTimeout.DELIVERY_RELEASES);
    timers.shutdownNow();
    threads.shutdown();
    held.forEach(message -> message.done().completeExceptionally(ApplicationAccess.stopping()));
  }

  private void awaitDeliveries(ShutdownTimeout limit) {
    BoundedWait.decision(
        CompletableFuture.allOf(
            held.stream().map(LeasedDelivery::done).toArray(CompletableFuture<?>[]::new)),
        limit.fromNow());
  }
}
