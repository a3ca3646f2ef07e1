package io.restante.delivery.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.webhook.WebhookLanes.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * The lanes, an outbox and one gateway, in simulated time. Calls overlap, but only one thread runs
 * at a time, so each run has the same order. A failed event returns after a second.
 */
final class GatewayRig implements WebhookLanes.Sender, AutoCloseable {
  static final Answer QUICK = new Answer(Result.SUCCESS, Duration.ofMillis(20));
  static final Answer HANGS = new Answer(Result.NO_ANSWER, Duration.ofSeconds(10));

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final Queue<Step> steps =
      new PriorityQueue<>(Comparator.comparingLong(Step::at).thenComparingLong(Step::order));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Semaphore driver = new Semaphore(0);
  private final List<Call> calls = new ArrayList<>();
  private final WebhookLanes lanes = new WebhookLanes(this::startThread, this, this::nanos);

  private LongFunction<Answer> gateway = mailbox -> QUICK;
  private final Set<Long> broadcastEvents = new HashSet<>();
  private int postponements;
  private long now;
  private long ids;
  private int inFlight;
  private int maxInFlight;

  record Answer(Result result, Duration after) {}

  private record Call(long mailbox, long begunAt) {}

  private record Step(long at, long order, Runnable action) {}

  void setCallsPerHost(int limit) {
    lanes.setCallsPerHost(limit);
  }

  void answer(LongFunction<Answer> byMailbox) {
    gateway = byMailbox;
  }

  void submit(long mailbox) {
    lanes.add("gateway", new WaitingCall(mailbox, ++ids, false));
  }

  /** Submits to the mailboxes from {@code first} to before {@code end} with one request. */
  void broadcast(long first, long end) {
    for (long mailbox = first; mailbox < end; mailbox++) {
      broadcastEvents.add(++ids);
      lanes.add("gateway", new WaitingCall(mailbox, ids, true));
    }
  }

  int postponements() {
    return postponements;
  }

  void pass(Duration time) {
    long end = now + time.toNanos();
    while (!steps.isEmpty() && steps.peek().at() <= end) {
      Step step = steps.remove();
      now = step.at();
      step.action().run();
    }
    now = end;
  }

  /** Submits to a mailbox, and lets time pass until its next call begins. Returns that time. */
  Duration timeToWake(long mailbox) {
    submit(mailbox);
    return timeToCall(mailbox);
  }

  Duration timeToCall(long mailbox) {
    long begun = now;
    int before = callsFor(mailbox).size();
    for (int tick = 0; tick < 10_000 && callsFor(mailbox).size() == before; tick++) {
      pass(Duration.ofMillis(100));
    }
    assertThat(callsFor(mailbox)).as("calls for %d", mailbox).hasSizeGreaterThan(before);
    return Duration.ofNanos(callsFor(mailbox).get(before) - begun);
  }

  /** Returns when the calls for a mailbox have begun. */
  List<Long> callsFor(long mailbox) {
    return calls.stream().filter(call -> call.mailbox() == mailbox).map(Call::begunAt).toList();
  }

  int calls() {
    return calls.size();
  }

  int maxInFlight() {
    return maxInFlight;
  }

  @Override
  public Result send(long mailboxId, long eventId) {
    Answer answer = gateway.apply(mailboxId);
    calls.add(new Call(mailboxId, now));
    maxInFlight = Math.max(maxInFlight, ++inFlight);
    Semaphore end = new Semaphore(0);
    after(answer.after(), () -> handOver(end::release));
    driver.release();
    if (!acquire(end)) {
      return Result.NO_CALL;
    }
    inFlight--;
    if (answer.result() != Result.SUCCESS) {
      postpone(mailboxId, eventId, "FAILED", RETRY_DELAY);
    }
    return answer.result();
  }

  @Override
  public void covered(long mailboxId, long eventId) {}

  @Override
  public void postpone(long mailboxId, long eventId, String code, Duration delay) {
    postponements++;
    after(
        delay,
        () ->
            lanes.add(
                "gateway", new WaitingCall(mailboxId, eventId, broadcastEvents.contains(eventId))));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private long nanos() {
    return now;
  }

  private void startThread(Runnable task) {
    Runnable turn =
        () -> {
          task.run();
          driver.release();
        };
    after(Duration.ZERO, () -> handOver(() -> threads.execute(turn)));
  }

  /** Lets another thread run, until it ends or waits for an answer. */
  private void handOver(Runnable resume) {
    resume.run();
    assertThat(acquire(driver)).as("the end of a turn").isTrue();
  }

  private synchronized void after(Duration delay, Runnable action) {
    steps.add(new Step(now + delay.toNanos(), ++ids, action));
  }

  private static boolean acquire(Semaphore turn) {
    try {
      return turn.tryAcquire(1, TimeUnit.MINUTES);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
