package io.restante.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * The result of a load.
 *
 * @param perSecond the throughput in messages, from the start until the end of the last unit of
 *     work
 * @param messages the number of messages
 * @param micros the duration of each unit of work. If the load has a fixed rate, the duration
 *     counts from the time at which the unit was due
 */
public record Load(double perSecond, long messages, Histogram micros) {
  private static final long MAX_MICROS = 60_000_000;

  /** Runs a load in which each client works as fast as it can. */
  public static Load closed(int clients, Duration time, IntFunction<? extends Client> factory) {
    return run(clients, time, 0, factory);
  }

  /** Runs a load until no client has anything left to do. */
  public static Load untilDone(int clients, IntFunction<? extends Client> factory) {
    return closed(clients, Duration.ofHours(1), factory);
  }

  /** Runs a load until all clients together have done a number of units of work. */
  public static Load times(int clients, int units, IntFunction<? extends Client> factory) {
    AtomicInteger left = new AtomicInteger(units);
    return untilDone(clients, i -> Client.times(left, factory.apply(i)));
  }

  /**
   * Runs a load with a fixed rate: all clients together begin {@code perSecond} units of work in
   * each second, even if earlier ones have not ended.
   */
  public static Load paced(
      int clients, Duration time, int perSecond, IntFunction<? extends Client> factory) {
    return run(clients, time, perSecond, factory);
  }

  /** Repeats the work until the time has passed. */
  public static void repeatFor(Duration time, Runnable work) {
    long start = System.nanoTime();
    while (System.nanoTime() - start < time.toNanos()) {
      work.run();
    }
  }

  private static Load run(
      int clients, Duration time, int perSecond, IntFunction<? extends Client> factory) {
    Window window = new Window(clients, perSecond, new ConcurrentHistogram(MAX_MICROS, 3));
    List<Worker> workers = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      workers.add(new Worker(factory.apply(i), i, window));
    }
    workers.forEach(Thread::start);
    window.open(time);
    workers.forEach(Load::join);
    long messages = 0;
    long end = window.start + 1;
    for (Worker worker : workers) {
      if (worker.failure != null) {
        throw new IllegalStateException("A client failed", worker.failure);
      }
      messages += worker.messages;
      end = Math.max(end, worker.end);
    }
    return new Load(messages * 1e9 / (end - window.start), messages, window.micros);
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The state that all workers of a load share. */
  private static final class Window {
    private final CountDownLatch opened = new CountDownLatch(1);
    private final int clients;
    private final int perSecond;
    private final Histogram micros;
    private long start;
    private long end;

    Window(int clients, int perSecond, Histogram micros) {
      this.clients = clients;
      this.perSecond = perSecond;
      this.micros = micros;
    }

    void open(Duration time) {
      start = System.nanoTime();
      end = start + time.toNanos();
      opened.countDown();
    }
  }

  /** The thread of one client. */
  private static final class Worker extends Thread {
    private final Client client;
    private final int number;
    private final Window window;
    private long messages;

    /** The end of the last unit of work. */
    private long end;

    private Throwable failure;

    Worker(Client client, int number, Window window) {
      this.client = client;
      this.number = number;
      this.window = window;
    }

    @Override
    public void run() {
      try (client) {
        window.opened.await();
        end = window.start;
        work();
      } catch (Throwable e) {
        failure = e;
      }
    }

    private void work() {
      long pause = window.perSecond == 0 ? 0 : 1_000_000_000L * window.clients / window.perSecond;
      long due = window.start + pause * number / window.clients;
      long latest = window.end + (window.end - window.start);
      while (true) {
        long now = System.nanoTime();
        if (pause == 0) {
          due = now;
        }
        if (due >= window.end || now >= latest) {
          return;
        }
        if (due > now) {
          LockSupport.parkNanos(due - now);
          continue;
        }
        int worked = client.work();
        if (worked == Client.NOTHING_LEFT) {
          return;
        }
        messages += worked;
        end = System.nanoTime();
        window.micros.recordValue(Math.min(MAX_MICROS, (end - due) / 1_000));
        due += pause;
      }
    }
  }

  public String percentiles() {
    return String.format(
        "p50 %.1f, p99 %.1f, p99.9 %.1f",
        micros.getValueAtPercentile(50) / 1e3,
        micros.getValueAtPercentile(99) / 1e3,
        micros.getValueAtPercentile(99.9) / 1e3);
  }
}
