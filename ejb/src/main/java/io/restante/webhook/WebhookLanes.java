package io.restante.webhook;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * The webhook calls that wait for their hosts. A slow host delays only its own calls:
 *
 * <ul>
 *   <li>Each host and port has a lane, with up to {@value #AT_ONCE} calls at the same time.
 *   <li>If a host does not answer {@value #FAILURES} times in a row, it gets no calls for ten
 *       seconds. Then it gets one call at a time until it answers.
 *   <li>Calls that cannot wait are refused. Their outbox events stay open, so they are tried again
 *       later.
 * </ul>
 *
 * <p>A mailbox has only one waiting call. It also covers later events of the mailbox, because it
 * begins after they were committed.
 *
 * <p>All this is in memory. After a crash, the outbox publishes the events again.
 */
final class WebhookLanes {
  static final int AT_ONCE = 4;
  static final int MAX_OF_HOST = 1_000;
  static final int MAX_CALLS = 10_000;
  static final int MAX_HOSTS = 1_000;
  static final int FAILURES = 3;
  static final Duration REST = Duration.ofSeconds(10);

  static final String BUSY = "HOST_BUSY";
  static final String RESTS = "HOST_RESTS";

  private final Map<String, Lane> lanes = new HashMap<>();
  private final Executor threads;
  private final Sender sender;
  private final LongSupplier nanos;
  private int waiting;

  /**
   * @param threads runs the calls
   * @param nanos the time of a {@link io.restante.time.Ticker}
   */
  WebhookLanes(Executor threads, Sender sender, LongSupplier nanos) {
    this.threads = threads;
    this.sender = sender;
    this.nanos = nanos;
  }

  /** Makes the calls and finishes their events. All methods are called without a lock. */
  interface Sender {
    /**
     * Makes the call for an event, and records the result.
     *
     * @return true if the host has answered in time, even with an error
     */
    boolean send(long mailboxId, long eventId);

    /** Finishes an event that a waiting call covers. */
    void covered(long mailboxId, long eventId);

    /** Records that an event was refused. */
    void refuse(long mailboxId, long eventId, String code);
  }

  /** Adds an event to the lane of its host, unless a waiting call covers it or it is refused. */
  void add(String host, long mailboxId, long eventId) {
    Long before = null;
    String refusal = null;
    boolean start = false;
    synchronized (this) {
      if (lanes.size() >= MAX_HOSTS) {
        lanes.values().removeIf(Lane::isIdle);
      }
      Lane lane = lanes.computeIfAbsent(host, h -> new Lane());
      before = lane.waiting.get(mailboxId);
      refusal = before == null ? lane.refusal() : null;
      if (before == null && refusal == null) {
        lane.waiting.put(mailboxId, eventId);
        waiting++;
        start = lane.startsAnother();
      }
    }
    if (before != null && before != eventId) {
      sender.covered(mailboxId, eventId);
    } else if (refusal != null) {
      sender.refuse(mailboxId, eventId, refusal);
    } else if (start) {
      start(host);
    }
  }

  /** Returns the number of waiting calls. */
  synchronized int waiting() {
    return waiting;
  }

  private void start(String host) {
    try {
      threads.execute(() -> run(host));
    } catch (RejectedExecutionException stopping) {
      end(host);
    }
  }

  private void run(String host) {
    try {
      for (Waiting next = next(host); next != null; next = next(host)) {
        boolean answered = sender.send(next.mailboxId(), next.eventId());
        refuse(answered(host, answered));
      }
    } catch (RuntimeException failure) {
      end(host);
      throw failure;
    }
  }

  /** Returns the next call, or null if this thread must leave the lane. */
  private synchronized Waiting next(String host) {
    Lane lane = lanes.get(host);
    Waiting next = lane.next();
    if (next == null) {
      end(host);
    } else {
      waiting--;
    }
    return next;
  }

  private synchronized void end(String host) {
    Lane lane = lanes.get(host);
    lane.running--;
    if (lane.isIdle() && lane.failures == 0) {
      lanes.remove(host);
    }
  }

  /** Records whether the host has answered. Returns the waiting calls to refuse. */
  private synchronized List<Waiting> answered(String host, boolean answered) {
    Lane lane = lanes.get(host);
    List<Waiting> refused = lane.answered(answered);
    waiting -= refused.size();
    return refused;
  }

  private void refuse(List<Waiting> refused) {
    refused.forEach(w -> sender.refuse(w.mailboxId(), w.eventId(), RESTS));
  }

  private record Waiting(long mailboxId, long eventId) {}

  /** The calls to one host. The lock of {@link WebhookLanes} guards it. */
  private final class Lane {
    /** The waiting event of each mailbox. */
    private final Map<Long, Long> waiting = new LinkedHashMap<>();

    private int running;
    private int failures;
    private long restsUntil;

    String refusal() {
      if (rests()) {
        return RESTS;
      }
      boolean full = waiting.size() >= MAX_OF_HOST || WebhookLanes.this.waiting >= MAX_CALLS;
      return full ? BUSY : null;
    }

    boolean startsAnother() {
      boolean another = running < (failures == 0 ? AT_ONCE : 1);
      running += another ? 1 : 0;
      return another;
    }

    Waiting next() {
      var entries = waiting.entrySet().iterator();
      if (!entries.hasNext() || (failures > 0 && running > 1)) {
        return null;
      }
      Map.Entry<Long, Long> first = entries.next();
      entries.remove();
      return new Waiting(first.getKey(), first.getValue());
    }

    List<Waiting> answered(boolean answered) {
      if (answered) {
        failures = 0;
        return List.of();
      }
      failures++;
      if (failures < FAILURES) {
        return List.of();
      }
      restsUntil = nanos.getAsLong() + REST.toNanos();
      List<Waiting> refused = new ArrayList<>();
      waiting.forEach((mailboxId, eventId) -> refused.add(new Waiting(mailboxId, eventId)));
      waiting.clear();
      return refused;
    }

    boolean isIdle() {
      return running == 0 && waiting.isEmpty() && !rests();
    }

    private boolean rests() {
      return failures >= FAILURES && nanos.getAsLong() < restsUntil;
    }
  }
}
