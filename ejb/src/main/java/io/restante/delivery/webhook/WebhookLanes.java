package io.restante.delivery.webhook;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Schedules webhook calls, with queues and circuit breakers for each host. A slow host delays only
 * its own calls, and a mailbox whose calls hang delays only other such mailboxes:
 *
 * <ul>
 *   <li>Each host and port gets by default {@value #HOST_CONCURRENCY} calls at the same time. The
 *       hosts take turns on the threads.
 *   <li>A host has a main lane and two retry lanes. A call without an answer, or with a late error,
 *       moves its mailbox to the next lane. A success or a quick error returns it to the main lane.
 *       A retry lane gets a quarter of the host's calls (ADR 85).
 *   <li>Each lane has a {@link CircuitBreaker}. A failure counts for its lane and the later ones.
 *       An answer closes all breakers of the host.
 *   <li>A lane holds the calls that its host answers in ten seconds. Further events are postponed:
 *       they wait in the database, and return at the rate of the lane.
 *   <li>A lane has a second queue for broadcasts. It gets the calls that the first one leaves, and
 *       at least a quarter. For its first ten seconds, it postpones nothing.
 * </ul>
 *
 * <p>A mailbox has only one call in flight, and one waiting call. The waiting call also covers
 * later events of the mailbox, because it begins after they were committed. Of two postponed
 * events, the later one covers the earlier one.
 *
 * <p>All this is in memory. After a crash, the outbox publishes the events again.
 */
final class WebhookLanes {
  static final int HOST_CONCURRENCY = 4;
  static final int MAX_WAITING_PER_HOST = 1_000;
  static final int MAX_HOSTS = 1_000;

  /**
   * While this number of calls runs, a host gets only one thread. The other threads are for more
   * hosts. Calls per host above the default are added to this number.
   */
  static final int SHARED_THREADS = 32;

  /**
   * While this number of calls waits, a lane takes only {@value #HOST_CONCURRENCY}. Waiting calls
   * count for the outbox's limit of published events, which must have room for other hosts. The
   * calls of broadcasts are left out, because the outbox has another limit for them.
   */
  static final int SHARED_CALLS = 1_000;

  static final String BUSY = "HOST_BUSY";
  static final String RESTS = "HOST_RESTS";

  private static final int MAX_CALLS = 10_000;
  private static final int MAX_REMEMBERED_MAILBOXES = 50_000;
  private static final int LAST_LANE = 2;
  private static final int BROADCAST_TURN = 4;
  private static final long DEFAULT_CALL_NANOS = Duration.ofMillis(200).toNanos();

  private final Map<String, Host> hosts = new HashMap<>();

  private final CallClass firstClass = new CallClass();
  private final CallClass broadcasts = new CallClass();

  /** The mailboxes that have left the main lane. A forgotten entry costs one call in that lane. */
  private final Cache<Long, RetryLane> retryLanes =
      Caffeine.newBuilder().maximumSize(MAX_REMEMBERED_MAILBOXES).executor(Runnable::run).build();

  private final Executor threads;
  private final Sender sender;
  private final LongSupplier nanos;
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

  /** The end of an event's turn. */
  enum Result {
    SUCCESS,

    /** The host has answered with an error. */
    ERROR,

    NO_ANSWER,

    /** The result says nothing about the host or the mailbox. */
    NO_CALL
  }

  /** Makes the calls and finishes their events. All methods are called without a lock. */
  interface Sender {
    /** Makes the call for an event, and records the result. */
    Result send(long mailboxId, long eventId);

    /** Finishes an event that the call of another event covers. */
    void covered(long mailboxId, long eventId);

    /** Lets an event wait in the database. This is no attempt. */
    void postpone(long mailboxId, long eventId, String code, Duration delay);
  }

  /** Adds an event to a lane of its host, unless a waiting call covers it or it is postponed. */
  void add(String host, WaitingCall event) {
    List<Runnable> afterLock = new ArrayList<>();
    synchronized (this) {
      if (hosts.size() >= MAX_HOSTS) {
        hosts.values().removeIf(Host::isIdle);
      }
      hosts.computeIfAbsent(host, Host::new).add(event, afterLock);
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
    return firstClass.waiting + broadcasts.waiting;
  }

  private CallClass classOf(WaitingCall event) {
    return event.isBroadcast() ? broadcasts : firstClass;
  }

  private void start(Lane lane) {
    try {
      threads.execute(() -> run(lane));
    } catch (RejectedExecutionException stopping) {
      synchronized (this) {
        lane.leave();
      }
    }
  }

  /** Makes one call. The next call of the host queues behind those of other hosts. */
  private void run(Lane lane) {
    List<Runnable> afterLock = new ArrayList<>();
    WaitingCall next;
    synchronized (this) {
      next = lane.next();
    }
    long begun = nanos.getAsLong();
    Result result = Result.NO_CALL;
    try {
      if (next != null) {
        result = sender.send(next.mailboxId(), next.eventId());
      }
    } finally {
      synchronized (this) {
        lane.leave();
        if (next != null) {
          lane.measure(next.mailboxId(), result, begun);
          lane.host.endCall(next.mailboxId(), afterLock);
        }
        lane.host.proceed(afterLock);
      }
      afterLock.forEach(Runnable::run);
    }
  }

  /** The events of broadcasts, or all others, for all hosts. */
  private static final class CallClass {
    /** The last postponed event of each mailbox. A forgotten entry costs one more call. */
    private final Cache<Long, PostponedEvent> postponed =
        Caffeine.newBuilder().maximumSize(MAX_REMEMBERED_MAILBOXES).executor(Runnable::run).build();

    private int waiting;
  }

  private record PostponedEvent(String host, long eventId, long returnsAt) {}

  private record RetryLane(String host, int number) {}

  /** The calls to one host. The lock of {@link WebhookLanes} guards it. */
  private final class Host {
    private final String name;

    /** The main lane, and then the retry lanes. */
    private final List<Lane> lanes;

    /** The waiting event of each mailbox. It is in a lane, unless the mailbox is being called. */
    private final Map<Long, WaitingCall> events = new HashMap<>();

    private final Set<Long> inFlight = new HashSet<>();

    Host(String name) {
      this.name = name;
      lanes = IntStream.rangeClosed(0, LAST_LANE).mapToObj(i -> new Lane(this, i)).toList();
    }

    void add(WaitingCall event, List<Runnable> afterLock) {
      WaitingCall before = events.get(event.mailboxId());
      if (before != null && before.isBroadcast() && !event.isBroadcast()) {
        lanes.forEach(lane -> lane.broadcastQueue.remove(event.mailboxId()));
        take(event.mailboxId());
        afterLock.add(() -> sender.covered(before.mailboxId(), before.eventId()));
        add(event, afterLock);
      } else if (before != null) {
        if (before.eventId() != event.eventId()) {
          afterLock.add(() -> sender.covered(event.mailboxId(), event.eventId()));
        }
      } else if (inFlight.contains(event.mailboxId())) {
        put(event);
      } else {
        Lane lane = laneOf(event.mailboxId());
        if (lane.add(event, afterLock)) {
          lane.startCalls(1, afterLock);
        }
      }
    }

    /** Passes the event that has arrived during a call to the lane that its mailbox has now. */
    void endCall(long mailboxId, List<Runnable> afterLock) {
      inFlight.remove(mailboxId);
      if (events.containsKey(mailboxId)) {
        laneOf(mailboxId).add(take(mailboxId), afterLock);
      }
    }

    /**
     * Ends a turn. The retry lanes come first, so that a backlog does not starve them. But a single
     * thread serves the main lane first.
     */
    void proceed(List<Runnable> afterLock) {
      int first = atOnce() == 1 ? 0 : 1;
      for (int i = 0; i < lanes.size(); i++) {
        lanes.get((first + i) % lanes.size()).proceed(afterLock);
      }
      if (isIdle() && lanes.stream().allMatch(Lane::hasNoHistory)) {
        hosts.remove(name);
      }
    }

    boolean isIdle() {
      return lanes.stream().allMatch(Lane::isIdle);
    }

    /** Returns true if a lane may start a call. The retry lanes together get half of the calls. */
    boolean hasThreadFor(Lane lane) {
      int calls = lanes.stream().mapToInt(each -> each.calls).sum();
      int retries = calls - lanes.get(0).calls;
      return calls < atOnce() && (lane.number == 0 || retries < Math.max(1, atOnce() / 2));
    }

    void put(WaitingCall event) {
      events.put(event.mailboxId(), event);
      classOf(event).waiting++;
    }

    WaitingCall take(long mailboxId) {
      WaitingCall event = events.remove(mailboxId);
      classOf(event).waiting--;
      return event;
    }

    private Lane laneOf(long mailboxId) {
      RetryLane known = retryLanes.getIfPresent(mailboxId);
      return lanes.get(known != null && known.host().equals(name) ? known.number() : 0);
    }

    private int atOnce() {
      return running < sharedThreads(callsPerHost) ? callsPerHost : 1;
    }
  }

  /** A queue of a host. The lock of {@link WebhookLanes} guards it. */
  private final class Lane {
    private final Host host;

    /** 0 for the main lane. */
    private final int number;

    private final CallQueue firstQueue = new CallQueue(nanos.getAsLong());
    private final CallQueue broadcastQueue = new CallQueue(nanos.getAsLong());
    private final List<CallQueue> queues = List.of(firstQueue, broadcastQueue);
    private final CircuitBreaker breaker = new CircuitBreaker(nanos.getAsLong());

    private int calls;

    /** Counts the calls up to {@link #BROADCAST_TURN}. */
    private int turn;

    /** The moving average of the time of a call, or 0 before the first one. */
    private long callNanos;

    Lane(Host host, int number) {
      this.host = host;
      this.number = number;
    }

    /** Returns false if the event is postponed. */
    boolean add(WaitingCall event, List<Runnable> afterLock) {
      if (!hasRoom(event) || overtakes(event)) {
        postpone(event, afterLock);
        return false;
      }
      queueOf(event).add(event.mailboxId(), nanos.getAsLong());
      host.put(event);
      return true;
    }

    /** Returns the next call, or null if this thread must leave the lane. */
    WaitingCall next() {
      if (size() == 0 || calls > atOnce()) {
        return null;
      }
      turn = (turn + 1) % BROADCAST_TURN;
      boolean takesBroadcast = firstQueue.isEmpty() || (turn == 0 && !broadcastQueue.isEmpty());
      long mailboxId = (takesBroadcast ? broadcastQueue : firstQueue).removeFirst();
      WaitingCall call = host.take(mailboxId);
      host.inFlight.add(mailboxId);
      if (wasPostponed(call)) {
        classOf(call).postponed.invalidate(mailboxId);
      }
      return call;
    }

    void measure(long mailboxId, Result result, long begun) {
      long now = nanos.getAsLong();
      long time = now - begun;
      boolean hasFailed =
          result == Result.NO_ANSWER
              || (result == Result.ERROR && time >= CircuitBreaker.HANG_NANOS);
      // A mailbox without an answer leaves the main lane, so its time says nothing about the rest.
      if (result != Result.NO_ANSWER || number > 0) {
        callNanos = Math.max(1, callNanos == 0 ? time : (3 * callNanos + time) / 4);
      }
      if (result == Result.NO_CALL) {
        return;
      }
      if (hasFailed) {
        retryLanes.put(mailboxId, new RetryLane(host.name, Math.min(LAST_LANE, number + 1)));
      } else {
        retryLanes.invalidate(mailboxId);
      }
      // A retry that hangs has paused its lane already, by its own time.
      if (result != Result.NO_ANSWER) {
        host.lanes.forEach(lane -> lane.breaker.answered(now));
      } else if (number == 0 || time < CircuitBreaker.HANG_NANOS) {
        host.lanes.subList(number, LAST_LANE + 1).forEach(lane -> lane.breaker.failed(begun, now));
      }
    }

    /** Starts the next calls, and postpones the events that no longer fit. */
    void proceed(List<Runnable> afterLock) {
      int capacity = capacity();
      startCalls(Math.min(capacity, size()), afterLock);
      for (CallQueue queue : queues) {
        // A few slow calls, as at the cold start of a receiver, postpone no event of the lane.
        if (rests() || queue.isBehind(nanos.getAsLong())) {
          // Postponed events keep their order, so that each mailbox gets its turn as a probe.
          queue
              .removeBeyond(capacity)
              .forEach(mailboxId -> postpone(host.take(mailboxId), afterLock));
        }
      }
    }

    void leave() {
      calls--;
      running--;
    }

    boolean isIdle() {
      return calls == 0 && size() == 0 && !rests();
    }

    boolean hasNoHistory() {
      return !breaker.hasFailures()
          && queues.stream().noneMatch(queue -> queue.hasPostponed(nanos.getAsLong()));
    }

    private CallQueue queueOf(WaitingCall event) {
      return event.isBroadcast() ? broadcastQueue : firstQueue;
    }

    private int size() {
      return firstQueue.size() + broadcastQueue.size();
    }

    private void startCalls(int wanted, List<Runnable> afterLock) {
      for (int i = 0; i < wanted && calls < atOnce() && host.hasThreadFor(this); i++) {
        calls++;
        running++;
        afterLock.add(() -> start(this));
      }
    }

    /** Keeps one event of a mailbox, so that new mail does not raise the backlog of a dead host. */
    private void postpone(WaitingCall event, List<Runnable> afterLock) {
      long now = nanos.getAsLong();
      long mailboxId = event.mailboxId();
      Cache<Long, PostponedEvent> postponed = classOf(event).postponed;
      PostponedEvent other = postponed.getIfPresent(mailboxId);
      boolean otherWaits =
          other != null && other.host().equals(host.name) && other.returnsAt() > now;
      if (otherWaits && other.eventId() != event.eventId()) {
        afterLock.add(() -> sender.covered(mailboxId, Math.min(other.eventId(), event.eventId())));
        if (other.eventId() > event.eventId()) {
          return;
        }
      }
      long returnsAt = otherWaits ? other.returnsAt() : nextReturn(queueOf(event), now);
      postponed.put(mailboxId, new PostponedEvent(host.name, event.eventId(), returnsAt));
      String code = rests() ? RESTS : BUSY;
      afterLock.add(
          () ->
              sender.postpone(mailboxId, event.eventId(), code, Duration.ofNanos(returnsAt - now)));
    }

    private long nextReturn(CallQueue queue, long now) {
      // Each further pause of a lane doubles the gap, up to 1.28 seconds.
      long gap = rests() ? CallQueue.SHORT_GAP_NANOS << Math.min(6, breaker.failedProbes()) : gap();
      return queue.nextReturn(
          now, rests() ? breaker.pauseEnd() : now + gap * queue.size() / 2, gap);
    }

    /**
     * Returns true if an event would pass the postponed ones of a retry lane. Such a lane can stay
     * full for ever, and they would then never get a call.
     */
    private boolean overtakes(WaitingCall event) {
      return number > 0 && queueOf(event).hasPostponed(nanos.getAsLong()) && !wasPostponed(event);
    }

    private boolean wasPostponed(WaitingCall event) {
      PostponedEvent known = classOf(event).postponed.getIfPresent(event.mailboxId());
      return known != null && known.eventId() == event.eventId();
    }

    private boolean hasRoom(WaitingCall event) {
      int size = queueOf(event).size();
      if (!event.isBroadcast()) {
        return size < capacity()
            && firstClass.waiting < (size < HOST_CONCURRENCY ? MAX_CALLS : SHARED_CALLS);
      }
      // Most broadcasts end within this time. A postponement would only add to their cost.
      boolean isYoung = number == 0 && !rests() && !broadcastQueue.isBehind(nanos.getAsLong());
      return (isYoung || size < capacity()) && broadcasts.waiting < MAX_CALLS;
    }

    private int capacity() {
      return rests()
          ? 0
          : (int)
              Math.max(
                  callsPerHost, Math.min(MAX_WAITING_PER_HOST, CallQueue.MAX_WAIT_NANOS / gap()));
    }

    /** Returns the expected time from one call to the next. */
    private long gap() {
      return Math.max(1, (callNanos == 0 ? DEFAULT_CALL_NANOS : callNanos) / concurrency());
    }

    private int concurrency() {
      return number == 0 ? callsPerHost : Math.max(1, callsPerHost / 4);
    }

    private int atOnce() {
      return breaker.isOpen() ? 1 : concurrency();
    }

    private boolean rests() {
      return breaker.isPaused(nanos.getAsLong());
    }
  }
}
