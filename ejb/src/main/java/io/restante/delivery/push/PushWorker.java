package io.restante.delivery.push;

import io.restante.access.Caller;
import io.restante.delivery.push.outcome.CallFailureCause;
import io.restante.delivery.push.outcome.CallResult;
import io.restante.delivery.push.outcome.OutageRules;
import io.restante.error.ErrorCode;
import io.restante.platform.backoff.SendReport;
import io.restante.platform.backoff.SettlementRetry;
import io.restante.platform.http.TimeoutScheduler;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.Ticker;
import io.restante.queue.DeliverySettlement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.UnaryOperator;

/**
 * Runs one push on this node: receives messages, posts each to the endpoint, and settles it by the
 * answer. It has at most one receive, and up to {@code concurrency} calls. The receive, the
 * back-off and each settlement are commits of their own, and no lock is held during a call. If the
 * node dies, the leases expire, and the messages are pushed again.
 *
 * <p>After a failure or during a back-off there is no receive, until {@link PushSupervisor} passes
 * the row again.
 *
 * <p>The row can change at any time, so the methods name three versions of it:
 *
 * <ul>
 *   <li>{@code latest} is the last one that this node has read. It decides when a receive starts.
 *   <li>{@code begun} is the one with which a receive started. Its leases use this timeout.
 *   <li>{@code confirmed} is read after the receive, and before the calls. Their results change the
 *       back-off only if no other call has changed it since.
 * </ul>
 *
 * <p>The lock of the worker guards the fields that are not final. No statement or call runs under
 * it.
 */
final class PushWorker {
  private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(20);
  private static final String LOG_SUBJECT = "A push";

  private final NodeServices node;
  private final PushSource source;
  private final OutageRules rules = new OutageRules();

  private StoredPush latest;

  /** The receive that has not ended, or null. */
  private PushReceive receive;

  /** The calls that run, including their settlements. */
  private int calls;

  private boolean ended;

  /**
   * What all pushes of a node share.
   *
   * @param steps the threads that begin and end receives
   * @param threads has a thread for each slot
   * @param alarm for the renewals of leases
   * @param idleWait see {@link io.restante.engine.notification.ArrivalNotifier#idleWait}
   */
  record NodeServices(
      PushStore store,
      PushClient client,
      WebhookIds ids,
      TimeoutScheduler alarm,
      CallSlots slots,
      ExecutorService steps,
      ExecutorService threads,
      UnaryOperator<Duration> idleWait,
      KeyRing keys,
      Clock clock,
      Ticker ticker) {}

  PushWorker(NodeServices node, PushSource source, StoredPush push) {
    this.node = node;
    this.source = source;
    this.latest = push;
  }

  /**
   * Takes the row as it was just read, and starts a receive if one may run. An outdated row does no
   * harm, because it is read again before a message is sent.
   */
  synchronized void update(StoredPush read) {
    if (read.backOff().revision() != latest.backOff().revision()) {
      cancelReceive();
    }
    latest = read;
    rules.follow(read.backOff());
    start();
  }

  /**
   * Returns false if a new worker must run the row. After a restore, its id may be that of another
   * push.
   */
  synchronized boolean runs(StoredPush read) {
    return !ended && read.isSame(latest);
  }

  /** Leases no more. Calls that run are completed. */
  synchronized void end() {
    ended = true;
    cancelReceive();
  }

  private void cancelReceive() {
    if (receive != null) {
      receive.cancel();
    }
  }

  private synchronized void start() {
    StoredPush begun = latest;
    int free = begun.row().concurrency() - calls;
    if (ended || receive != null || free <= 0 || !begun.backOff().isDue(node.clock().instant())) {
      return;
    }
    PushReceive next = new PushReceive(node.slots(), node.steps(), () -> onEmpty(begun));
    receive = next;
    var unused =
        CompletableFuture.completedStage(needsProbe(begun) ? 1 : free)
            .thenComposeAsync(most -> receive(next, begun, most), node.steps())
            .whenCompleteAsync((nothing, failure) -> onEnd(next, failure), node.steps());
  }

  private CompletionStage<Void> receive(PushReceive next, StoredPush begun, int most) {
    Caller caller = begun.row().runsAs();
    PushTarget target = begun.row().target(node.keys()).orElse(null);
    if (target == null || !source.mayConsume(caller)) {
      ErrorCode why = target == null ? ErrorCode.STORAGE_DAMAGED : ErrorCode.FORBIDDEN;
      follow(node.store().apply(begun, SendReport.failed(why.name(), null)));
      return CompletableFuture.completedStage(null);
    }
    // A back-off ends when the last message is gone, and that is no arrival.
    Duration wait =
        begun.backOff().isFailing() ? RECEIVE_TIMEOUT : node.idleWait().apply(RECEIVE_TIMEOUT);
    return next.takeSlots(target.url().hostAndPort(), most)
        .thenCompose(
            slots ->
                slots == 0
                    ? CompletableFuture.completedStage(List.<PushedMessage>of())
                    : source.receive(caller, begun.request(slots), wait, next))
        .thenAcceptAsync(messages -> startCalls(next, begun, target, messages), node.steps());
  }

  private void onEnd(PushReceive finished, Throwable failure) {
    finished.giveSlotsBack();
    finished.leave();
    synchronized (this) {
      receive = null;
    }
    if (failure == null) {
      start();
    } else {
      SettlementRetry.logUnlessRefused(LOG_SUBJECT, failure);
    }
  }

  /** Ends a back-off if no message is left for a probe. */
  private void onEmpty(StoredPush begun) {
    try {
      if (begun.backOff().isFailing() && node.store().isDrained(begun)) {
        follow(node.store().apply(begun, SendReport.IDLE));
      }
    } catch (RuntimeException failure) {
      SettlementRetry.logUnlessRefused(LOG_SUBJECT, failure);
    }
  }

  private void startCalls(
      PushReceive from, StoredPush begun, PushTarget target, List<PushedMessage> messages) {
    if (messages.isEmpty()) {
      return;
    }
    Deadline deadline = Deadline.in(begun.timeout());
    Optional<StoredPush> confirmed = confirm(begun);
    synchronized (this) {
      calls += messages.size();
    }
    for (PushedMessage message : messages) {
      from.passSlot();
      node.threads()
          .execute(
              () -> {
                try {
                  settle(
                      begun,
                      message,
                      confirmed
                          .map(row -> call(row, target, message, deadline))
                          .orElse(CallResult.WITHDRAWN));
                } catch (RuntimeException failure) {
                  SettlementRetry.logUnlessRefused(LOG_SUBJECT, failure);
                } finally {
                  from.leave();
                  endCall(target);
                }
              });
    }
  }

  /**
   * Reads the push after the receive, so that no message goes to an earlier URL, or is sent during
   * a back-off or without the grants. Begins the probe if one is due. Returns nothing if the
   * messages must be released.
   */
  private Optional<StoredPush> confirm(StoredPush begun) {
    try {
      node.ids().readUnlessKnown();
      Optional<StoredPush> stored = node.store().read(begun.row().id()).filter(begun::isSame);
      follow(stored);
      Optional<StoredPush> unchanged =
          stored.filter(
              read ->
                  read.backOff().revision() == begun.backOff().revision()
                      && !hasEnded()
                      && source.mayConsume(begun.row().runsAs()));
      if (unchanged.isEmpty() || !needsProbe(begun)) {
        return unchanged.map(read -> begun.with(read.row()));
      }
      Optional<StoredPush> probe = node.store().beginProbe(begun);
      probe.ifPresent(this::update);
      return probe;
    } catch (RuntimeException failure) {
      SettlementRetry.logUnlessRefused(LOG_SUBJECT, failure);
      return Optional.empty();
    }
  }

  /**
   * Stores a back-off before the message is released, so that no other receive sends it at once.
   */
  private CallResult call(
      StoredPush confirmed, PushTarget target, PushedMessage message, Deadline deadline) {
    OutageRules.Call call = rules.begin(message.number(), confirmed.backOff());
    CallResult answer;
    LeaseRenewal renewal = new LeaseRenewal(node, source, confirmed, message);
    try (renewal) {
      String id = node.ids().of(confirmed.source(), message);
      answer = node.client().call(new PushCall(confirmed, target, message, id), deadline);
    }
    OutageRules.Verdict verdict = rules.judge(call, answer, node.clock().instant());
    node.client().count(verdict.result());
    try {
      report(confirmed, verdict.report());
      if (answer.code() != null && latest().row().lacksFailure(node.clock().instant())) {
        follow(node.store().noteFailure(confirmed, answer.code()));
      }
    } catch (RuntimeException failure) {
      // The answer still counts for the message.
      SettlementRetry.logUnlessRefused(LOG_SUBJECT, failure);
    }
    return verdict.result();
  }

  private void report(StoredPush confirmed, SendReport report) {
    if (report.equals(SendReport.UNDECIDED) && !needsProbe(confirmed)) {
      return;
    }
    boolean endsDoubt = report.passed() && CallFailureCause.isDoubtful(latest().backOff());
    boolean recovers = report.accepted() && latest().row().hasLastCallFailed();
    if (endsDoubt || recovers || confirmed.backOff().isChangedBy(report, node.clock().instant())) {
      follow(node.store().apply(confirmed, report));
    }
  }

  /** Returns true if only one call of one node may run. */
  private static boolean needsProbe(StoredPush push) {
    return push.backOff().isFailing() && !CallFailureCause.isDoubtful(push.backOff());
  }

  private void settle(StoredPush begun, PushedMessage message, CallResult result) {
    Caller caller = begun.row().runsAs();
    DeliverySettlement delivery = result.settlement(message.token());
    SettlementRetry.repeat(
        () ->
            (result.postponement() == null
                    ? source.settle(caller, result.outcome().settlement, delivery)
                    : source.postpone(caller, delivery))
                .toCompletableFuture()
                .join(),
        begun.lease(),
        node.ticker());
  }

  private void endCall(PushTarget target) {
    node.slots().giveBack(target.url().hostAndPort(), 1);
    synchronized (this) {
      calls--;
    }
    start();
  }

  /** Takes the row, or ends if it was deleted. */
  private void follow(Optional<StoredPush> stored) {
    stored.ifPresentOrElse(this::update, this::end);
  }

  private synchronized StoredPush latest() {
    return latest;
  }

  private synchronized boolean hasEnded() {
    return ended;
  }
}
