package io.restante.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.platform.time.Ticker;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads, timers and clocks of a node. All tasks run on the thread of the test. */
public final class ManualThreads implements Executor {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final int MAX_TASKS = 100_000;

  private final Thread ofTest = Thread.currentThread();
  private final Deque<Runnable> ready = new ArrayDeque<>();
  private final PriorityQueue<Alarm> alarms =
      new PriorityQueue<>(Comparator.comparingLong(Alarm::due).thenComparingLong(Alarm::number));

  /** Not 0, which proton-j takes for "no time". */
  private long nanos = Duration.ofDays(1).toNanos();

  private long scheduled;
  private long executed;
  private boolean running;
  private int pointsToEvent;
  private Runnable event;

  private record Alarm(long due, long number, Runnable task) {}

  @Override
  public void execute(Runnable task) {
    ready.add(task);
  }

  public void schedule(Duration delay, Runnable task) {
    alarms.add(new Alarm(nanos + Math.max(0, delay.toNanos()), scheduled++, task));
  }

  /** Runs tasks until there is none. Inside a task, it leaves them to the run in progress. */
  public void run() {
    if (running) {
      return;
    }
    running = true;
    try {
      int tasks = 0;
      while (!ready.isEmpty() && tasks++ < MAX_TASKS) {
        executed++;
        ready.remove().run();
      }
      assertThat(ready).as("tasks of a node that never rests").isEmpty();
    } finally {
      running = false;
    }
  }

  /** Lets several events happen before a connection gets a thread, so that they share one step. */
  public void together(Runnable events) {
    execute(events);
    run();
  }

  /** Moves the time, and runs each timer at its own time. */
  public void pass(Duration time) {
    long end = nanos + time.toNanos();
    run();
    while (!alarms.isEmpty() && alarms.peek().due() <= end) {
      Alarm next = alarms.remove();
      nanos = next.due();
      together(next.task());
    }
    nanos = end;
  }

  /**
   * Lets an event happen in the middle of a task, as another thread would cause it.
   *
   * @param points how many {@linkplain #point points} pass before the event
   */
  public void interrupt(int points, Runnable with) {
    pointsToEvent = points;
    event = with;
  }

  /** Returns true if the event of {@link #interrupt} has happened. */
  public boolean wasInterrupted() {
    return event == null;
  }

  /**
   * Marks a place at which a task calls the test: it reads the ticker, or writes to a socket. Calls
   * of other threads do not count: the cache of the rate limits reads the ticker when it cleans up.
   */
  public void point() {
    if (Thread.currentThread().equals(ofTest) && running && event != null && pointsToEvent-- == 0) {
      Runnable now = event;
      event = null;
      now.run();
    }
  }

  /** Returns how many tasks and timers have run. */
  public long executed() {
    return executed;
  }

  public Instant now() {
    return START.plusNanos(nanos);
  }

  public Ticker ticker() {
    return new Ticker() {
      @Override
      public long nanos() {
        point();
        return nanos;
      }
    };
  }

  public Clock clock() {
    InstantSource source = this::now;
    return source.withZone(ZoneOffset.UTC);
  }

  /** Returns timers that have only the method that a connection calls. They start no thread. */
  public ScheduledExecutorService timers() {
    return new ScheduledThreadPoolExecutor(0) {
      @Override
      public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        ManualThreads.this.schedule(Duration.ofNanos(unit.toNanos(delay)), task);
        return null;
      }
    };
  }
}
