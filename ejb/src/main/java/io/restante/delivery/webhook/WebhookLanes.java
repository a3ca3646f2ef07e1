package io.restante.delivery.webhook;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Schedules webhook calls, with a queue and a circuit breaker for each host. A slow host delays
 * only its own calls:
 *
 * <ul>
 *   <li>Each host and port has a lane, by default with {@value #HOST_CONCURRENCY} calls at the same
 *       time. The lanes take turns on the threads.
 *   <li>If a host does not answer {@value #MAX_CONSECUTIVE_FAILURES} times in a row, it gets no
 *       calls for ten seconds. Then it gets one call at a time until it answers.
 *   <li>A lane holds the calls that its host answers in ten seconds. Further events are postponed:
 *       they wait in the database, and return at the rate of the host.
 * </ul>
 *
 * <p>A mailbox has only one waiting call. It also covers later events of the mailbox, because it
 * begins after they were committed. Of two postponed events, the later one covers the earlier one.
 *
 * <p>All this is in memory. After a crash, the outbox publishes the events again.
 */
final class WebhookLanes {
  static final int HOST_CONCURRENCY = 4;
  static final int MAX_WAITING_PER_HOST = 1_000;
  static final int MAX_HOSTS = 1_000;
  static final int MAX_CONSECUTIVE_FAILURES = 3;
  static final Duration BACKOFF_DELAY = Duration.ofSeconds(10);

  /**
   * While this number of calls runs, a host gets only one thread. The other threads are for more
   * hosts. Calls per host above the default are added to this number.
   */
  static final int SHARED_THREADS = 32;

  /**
   * While this number of calls waits, a lane takes only {@value #HOST_CONCURRENCY}. Waiting calls
   * count for the outbox's limit of published events, which must have room for other hosts.
   */
  static final int SHARED_CALLS = 1_000;

  static final String BUSY = "HOST_BUSY";
  static final String RESTS = "HOST_RESTS";

  private static final int MAX_CALLS = 10_000;
  private static final int MAX_POSTPONED = 50_000;
  private static final long MAX_WAIT_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long DEFAULT_CALL_NANOS = Duration.ofMillis(200).toNanos();

  /**
   * The rate of a host is trusted for this time. Events beyond it return after {@link
   * #SHORT_GAP_NANOS} each, so that a host that has recovered does not wait for hours.
   */
  private static final long FORECAST_NANOS = Duration.ofMinutes(1).toNanos();

  private static final long SHORT_GAP_NANOS = Duration.ofMillis(20).toNanos();

  private final Map<String, HostLane> lanes = new HashMap<>();

  /** The last postponed event of each mailbox. A forgotten entry costs one more call. */
  private final Cache<Long, PostponedEvent> postponed =
      Caffeine.newBuilder().maximumSize(MAX_POSTPONED).executor(Runnable::run).build();

  private final Executor threads;
  private final Sender sender;
  private final LongSupplier nanos;
  private int waiting;
  private int running;
  private int callsPerHost = HOST_CONCURRENCY;

  /**
   * @param threads runs the calls
   * @param nanos the time of a {@link io.restante.platform.time.Ticker}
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

    /** Finishes an event that the call of another event covers. */
    void covered(long mailboxId, long eventId);

    /** Lets an event wait in the database. This is no attempt. */
    void postpone(long mailboxId, long eventId, String code, Duration delay);
  }

  /** Adds an event to the lane of its host, unless a waiting call covers it or it is postponed. */
  void add(String host, long mailboxId, long eventId) {
    List<Runnable> afterLock = new ArrayList<>();
    synchronized (this) {
      if (lanes.size() >= MAX_HOSTS) {
        lanes.values().removeIf(HostLane::isIdle);
      }
      lanes
          .computeIfAbsent(host, HostLane::new)
          .add(new WaitingCall(mailboxId, eventId), afterLock);
    }
    afterLock.forEach(Runnable::run);
  }

  /** Sets the limit of calls at the same time to one host. Calls in flight continue. */
  synchronized void setCallsPerHost(int limit) {
    callsPerHost = limit;
  }

  /** Returns how many threads the lanes need, so that a slow host leaves some for the others. */
  static int threadsFor(int callsPerHost) {
    return sharedThreads(callsPerHost) + SHARED_THREADS;
  }

  private static int sharedThreads(int callsPerHost) {
    return SHARED_THREADS + Math.max(0, callsPerHost - HOST_CONCURRENCY);
  }

  /** Returns the number of waiting calls. */
  synchronized int waiting() {
    return waiting;
  }

  private void start(HostLane lane) {
    try {
      threads.execute(() -> run(lane));
    } catch (RejectedExecutionException stopping) {
      synchronized (this) {
        lane.leave();
      }
    }
  }

  /** Makes one call. The next call of the lane queues behind those of other hosts. */
  private void run(HostLane lane) {
    List<Runnable> afterLock = new ArrayList<>();
    WaitingCall next;
    synchronized (this) {
      next = lane.next();
    }
    try {
      if (next != null) {
        long begun = nanos.getAsLong();
        boolean answered = sender.send(next.mailboxId(), next.eventId());
        synchronized (this) {
          lane.measure(answered, nanos.getAsLong() - begun);
        }
      }
    } finally {
      synchronized (this) {
        lane.proceed(afterLock);
      }
      afterLock.forEach(Runnable::run);
    }
  }

  private record WaitingCall(long mailboxId, long eventId) {}

  private record PostponedEvent(String host, long eventId, long returnsAt) {}

  /** The calls to one host. The lock of {@link WebhookLanes} guards it. */
  private final class HostLane {
    private final String host;
    private final Deque<Long> mailboxes = new ArrayDeque<>();

    /** The waiting event of each mailbox. */
    private final Map<Long, Long> events = new HashMap<>();

    private int calls;
    private int failures;
    private long restsUntil;

    /** When the lane was last empty. */
    private long busySince;

    /** The moving average of the time of a call, or 0 before the first one. */
    private long callNanos;

    /** When the last postponed event returns. */
    private long lastReturn = nanos.getAsLong();

    HostLane(String host) {
      this.host = host;
    }

    void add(WaitingCall event, List<Runnable> afterLock) {
      Long before = events.get(event.mailboxId());
      if (before != null) {
        if (before != event.eventId()) {
          afterLock.add(() -> sender.covered(event.mailboxId(), event.eventId()));
        }
      } else if (hasRoom()) {
        if (mailboxes.isEmpty()) {
          busySince = nanos.getAsLong();
        }
        mailboxes.add(event.mailboxId());
        events.put(event.mailboxId(), event.eventId());
        waiting++;
        startCalls(1, afterLock);
      } else {
        postpone(event, afterLock);
      }
    }

    /** Returns the next call, or null if this thread must leave the lane. */
    WaitingCall next() {
      return mailboxes.isEmpty() || (failures > 0 && calls > 1)
          ? null
          : take(mailboxes.removeFirst());
    }

    void measure(boolean answered, long time) {
      callNanos = Math.max(1, callNanos == 0 ? time : (3 * callNanos + time) / 4);
      failures = answered ? 0 : failures + 1;
      if (failures >= MAX_CONSECUTIVE_FAILURES) {
        restsUntil = nanos.getAsLong() + BACKOFF_DELAY.toNanos();
      }
    }

    /** Ends a turn: starts the next calls, and postpones the events that no longer fit. */
    void proceed(List<Runnable> afterLock) {
      leave();
      int capacity = capacity();
      startCalls(Math.min(capacity, mailboxes.size()), afterLock);
      // A few slow calls, as at the cold start of a receiver, postpone no event of the lane.
      boolean isBehind = rests() || nanos.getAsLong() - busySince >= MAX_WAIT_NANOS;
      while (isBehind && mailboxes.size() > capacity) {
        postpone(take(mailboxes.removeLast()), afterLock);
      }
      if (isIdle() && failures == 0 && lastReturn <= nanos.getAsLong()) {
        lanes.remove(host);
      }
    }

    void leave() {
      calls--;
      running--;
    }

    boolean isIdle() {
      return calls == 0 && mailboxes.isEmpty() && !rests();
    }

    private void startCalls(int wanted, List<Runnable> afterLock) {
      for (int i = 0; i < wanted && calls < atOnce(); i++) {
        calls++;
        running++;
        afterLock.add(() -> start(this));
      }
    }

    private WaitingCall take(long mailboxId) {
      waiting--;
      return new WaitingCall(mailboxId, events.remove(mailboxId));
    }

    /** Keeps one event of a mailbox, so that new mail does not raise the backlog of a dead host. */
    private void postpone(WaitingCall event, List<Runnable> afterLock) {
      long now = nanos.getAsLong();
      long mailboxId = event.mailboxId();
      PostponedEvent other = postponed.getIfPresent(mailboxId);
      boolean otherWaits = other != null && other.host().equals(host) && other.returnsAt() > now;
      if (otherWaits && other.eventId() != event.eventId()) {
        afterLock.add(() -> sender.covered(mailboxId, Math.min(other.eventId(), event.eventId())));
        if (other.eventId() > event.eventId()) {
          return;
        }
      }
      long returnsAt = otherWaits ? other.returnsAt() : nextReturn(now);
      postponed.put(mailboxId, new PostponedEvent(host, event.eventId(), returnsAt));
      String code = rests() ? RESTS : BUSY;
      afterLock.add(
          () ->
              sender.postpone(mailboxId, event.eventId(), code, Duration.ofNanos(returnsAt - now)));
    }

    private long nextReturn(long now) {
      // Each further pause of a host doubles the gap, up to 1.28 seconds.
      long gap =
          rests() ? SHORT_GAP_NANOS << Math.min(6, failures - MAX_CONSECUTIVE_FAILURES) : gap();
      long earliest = rests() ? restsUntil : now + gap * mailboxes.size() / 2;
      lastReturn =
          Math.max(lastReturn, earliest)
              + (lastReturn - now < FORECAST_NANOS ? gap : Math.min(gap, SHORT_GAP_NANOS));
      return lastReturn;
    }

    private boolean hasRoom() {
      return mailboxes.size() < capacity()
          && waiting < (mailboxes.size() < HOST_CONCURRENCY ? MAX_CALLS : SHARED_CALLS);
    }

    private int capacity() {
      return rests()
          ? 0
          : (int) Math.max(callsPerHost, Math.min(MAX_WAITING_PER_HOST, MAX_WAIT_NANOS / gap()));
    }

    /** Returns the expected time from one call to the next. */
    private long gap() {
      return Math.max(1, (callNanos == 0 ? DEFAULT_CALL_NANOS : callNanos) / callsPerHost);
    }

    private int atOnce() {
      return failures == 0 && running < sharedThreads(callsPerHost) ? callsPerHost : 1;
    }

    private boolean rests() {
      return failures >= MAX_CONSECUTIVE_FAILURES && nanos.getAsLong() < restsUntil;
    }
  }
}
