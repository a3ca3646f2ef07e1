package io.restante.bench.schedule;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.WarmUp;
import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/**
 * Measures schedules that are due beside other load, that are due all at once, and that are not
 * due.
 */
public final class ScheduleBench {
  private static final ScheduleSet BURST = new ScheduleSet("burst-", 1_000, 50);
  private static final Duration DAILY = Duration.ofDays(1);
  private static final int BURSTS_PER_ROUND = 3;
  private static final int MASS_QUEUES = 10;

  private final BenchForm form;
  private final Servers servers;
  private final Figures figures;
  private final Costs costs;
  private final RestQueues queues;
  private final RestSchedules schedules;
  private final StoredSchedules stored;
  private final ScheduleSet mass;
  private final AtomicInteger others = new AtomicInteger();

  public ScheduleBench(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.figures = figures;
    this.costs = new Costs(servers, figures);
    this.queues = servers.queues();
    this.schedules = servers.schedules();
    this.stored = new StoredSchedules(servers.jdbc());
    this.mass = new ScheduleSet("mass-", form.stored()[0], MASS_QUEUES);
  }

  /** Runs all cases. The latencies are last, because they depend most on the JIT compiler. */
  public void run() {
    queues.make("load");
    queues.make("batch-", MASS_QUEUES);
    make(BURST, DAILY);
    new WarmUp(figures)
        .load(
            "batches",
            form.warmUp(),
            () -> {
              burst();
              return sendBatches(5_000);
            });
    idle("idle.without");
    make(mass, DAILY);
    idle("idle.with");
    form.alternate(
        this::sendMass, () -> costs.measure("batches", () -> sendBatches(mass.schedules())));
    figures.ratio("mass.vsBatches", "mass.restante", "batches.restante");
    for (int i = 0; i < form.rounds() * BURSTS_PER_ROUND; i++) {
      addDelays("burst", burst());
    }
  }

  private void make(ScheduleSet set, Duration period) {
    queues.make(set.prefix(), set.queues());
    schedules.make(set, period);
  }

  private Histogram burst() {
    Histogram delays = new SynchronizedHistogram(3);
    stored.makeDueSoon(BURST);
    beside(
        form.connections(),
        i -> QueueClient.life(queues.open("load")),
        () -> Load.closed(BURST.queues(), Duration.ofMinutes(1), i -> burstConsumer(i, delays)));
    if (delays.getTotalCount() != BURST.schedules()) {
      throw new IllegalStateException(BURST + " sent " + delays.getTotalCount() + " messages.");
    }
    return delays;
  }

  private Client burstConsumer(int number, Histogram delays) {
    Histogram own = new Histogram(3);
    Client consumer =
        Client.whileTrue(
            () -> own.getTotalCount() < BURST.schedules() / BURST.queues(),
            schedules.consumer(BURST.queue(number), own));
    return Client.of(
        consumer::work,
        () -> {
          consumer.close();
          delays.add(own);
        });
  }

  private void sendMass() {
    Instant dueAt = stored.makeDueSoon(mass);
    Runnable measurement =
        () ->
            costs.measure(
                "mass",
                () -> {
                  stored.awaitDecided(dueAt);
                  return new Load(
                      mass.schedules() * 1e9 / since(dueAt).toNanos(),
                      mass.schedules(),
                      new Histogram(3));
                });
    besideOther(
        "mass.otherAtOnce",
        dueAt,
        () -> besideOther("mass.otherLater", dueAt.plusSeconds(1), measurement));
    stored.requireSentOnce(mass, dueAt);
  }

  /** Measures the delays of a schedule that is due each second, for as long as the work takes. */
  private void besideOther(String figure, Instant first, Runnable work) {
    ScheduleSet other = new ScheduleSet("other" + others.getAndIncrement() + "-", 1, 1);
    pause(since(first).negated().minusSeconds(1));
    make(other, Duration.ofSeconds(1));
    Histogram delays = new Histogram(3);
    beside(1, i -> schedules.consumer(other.queue(0), delays), work);
    schedules.delete(other);
    addDelays(figure, delays);
  }

  private Load sendBatches(int messages) {
    return Load.times(MASS_QUEUES, messages / 100, i -> queues.batchEnqueuer("batch-" + i));
  }

  private void idle(String name) {
    // The JIT compiler and MariaDB's purge continue after a load.
    pause(form.round());
    double seconds = form.round().toMillis() / 1e3;
    for (int round = 0; round < form.rounds(); round++) {
      Servers.Cpu before = servers.cpu();
      pause(form.round());
      Servers.Cpu cpu = servers.cpu().since(before);
      figures.add(name + ".cpuMillisPerSecondServer", cpu.server().toMillis() / seconds);
      figures.add(name + ".cpuMillisPerSecondDatabase", cpu.database().toMillis() / seconds);
    }
  }

  private void addDelays(String name, Histogram millis) {
    figures.add(name + ".p50Millis", (double) millis.getValueAtPercentile(50));
    figures.add(name + ".p99Millis", (double) millis.getValueAtPercentile(99));
    figures.add(name + ".maxMillis", millis.getMaxValueAsDouble());
  }

  /** Runs the clients for as long as the work takes. */
  private static void beside(int clients, IntFunction<Client> factory, Runnable work) {
    CompletableFuture<Void> running = CompletableFuture.runAsync(work);
    Load.untilDone(clients, i -> Client.whileTrue(() -> !running.isDone(), factory.apply(i)));
    running.join();
  }

  private static Duration since(Instant time) {
    return Duration.between(time, Clock.systemUTC().instant());
  }

  private static void pause(Duration time) {
    Load.repeatFor(time, () -> LockSupport.parkNanos(10_000_000));
  }
}
