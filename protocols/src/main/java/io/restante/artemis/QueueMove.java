package io.restante.artemis;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.time.Deadline;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs one request of a move or of its dry run. Both give each message the same outcome: it is
 * moved, a duplicate, expired or failed. A subclass reads the source, and acts on the outcomes.
 */
abstract sealed class QueueMove permits RealMove, DryRunMove {

  static final int MAX_MESSAGES = 1_000;

  /** The cursor has the id of each failed message, and must fit into a request. */
  static final int MAX_FAILURES = 1_000;

  static final int BATCH_MESSAGES = 100;
  private static final int BATCH_BYTES = 1 << 20;

  private static final String CONSUMER =
      "The queue has a consumer in Artemis. Stop its MDBs, bridges and clients, and run the move again.";
  private static final String UNSETTLED =
      "Messages of the queue are in delivery, or in a prepared XA transaction. Let the transaction end or recover, and run the move again.";
  static final String UNREACHABLE =
      "Artemis does not load the paged messages of the queue. Resume the queue if it is paused, end its prepared transactions, and move or remove its failed messages.";
  private static final String FULL =
      "The target %s %s full. Raise its maxStoredMessages or maxStoredBytes, or let its consumers work, and run the move again.";

  final MoveSource source;
  final MoveTarget target;
  final MoveCursor start;
  final Deadline deadline;
  final boolean skipsFailed;

  /** The core ids of the messages that this request or an earlier one has skipped. */
  final Set<Long> failed;

  private final InstantSource clock;
  private final List<MoveResult.MoveFailure> failures = new ArrayList<>();
  private MoveResult.MoveStop stop;
  private int moved;
  private int duplicates;
  private int expired;

  /**
   * The options of one request.
   *
   * @param deadline after it, no further batch begins
   */
  record Scope(MoveRequest request, MoveCursor start, Deadline deadline) {}

  QueueMove(MoveSource source, MoveTarget target, Scope scope, InstantSource clock) {
    this.source = source;
    this.target = target;
    this.clock = clock;
    this.start = scope.start();
    this.deadline = scope.deadline();
    this.skipsFailed = Boolean.TRUE.equals(scope.request().skipFailed());
    this.failed = new HashSet<>(start.failed());
  }

  static QueueMove of(MoveSource source, MoveTarget target, Scope scope, InstantSource clock) {
    return Boolean.TRUE.equals(scope.request().dryRun())
        ? new DryRunMove(source, target, scope, clock)
        : new RealMove(source, target, scope, clock);
  }

  /** Gives the next messages to {@link #process}. Returns true if more messages wait. */
  abstract boolean walk();

  /** Runs when the target has said which messages it has, and before their first batch. */
  void beforeBatches(int messages) {}

  /** Puts a batch into the target. Returns its first refusal, by the id of the message. */
  abstract Map<String, RestanteException> place(List<MoveTarget.Converted> batch);

  /** Runs for the messages of a batch that the target now has. */
  void onArrived(List<WaitingMessage> messages) {}

  void onExpired(WaitingMessage message) {}

  /** Runs if the request has come to the end of the queue without a stop. */
  void onEnd() {}

  abstract boolean stopsAtFailure();

  /** Returns the verb for a target without room. */
  abstract String verbOfFull();

  abstract MoveCursor next();

  /** Runs the request. Call it only once. */
  final MoveResult run(Function<MoveCursor, String> encoder) {
    boolean hasMore = isUnused() && walk();
    if (stop == null && !hasMore && source.hasUnsettled()) {
      stop(ErrorCode.CONFLICT, source.hasConsumer() ? CONSUMER : UNSETTLED);
    }
    if (stop == null && !hasMore) {
      onEnd();
    }
    MoveCursor next = next();
    return new MoveResult(
        target.address(),
        moved,
        duplicates,
        expired,
        Math.max(0, source.size() - next.checked()),
        failures,
        stop,
        hasMore && stop == null ? encoder.apply(next) : null);
  }

  /** A rollback returns a message to the head, so the others must not overtake it. */
  final boolean isUnused() {
    if (source.hasConsumer()) {
      stop(ErrorCode.CONFLICT, CONSUMER);
    } else if (!skipsFailed && source.hasUnsettled()) {
      stop(ErrorCode.CONFLICT, UNSETTLED);
    }
    return stop == null;
  }

  /** Returns true if each of the messages has its outcome. */
  final boolean process(List<WaitingMessage> messages) {
    if (messages.isEmpty()) {
      return true;
    }
    Set<String> stored = target.stored(messages.stream().map(WaitingMessage::id).toList());
    beforeBatches(messages.size());
    Deque<WaitingMessage> open = new ArrayDeque<>(messages);
    do {
      runBatch(open, stored);
    } while (!open.isEmpty() && mayContinue());
    return open.isEmpty();
  }

  /** Takes messages from the head of {@code open}, up to and including the first refused one. */
  private void runBatch(Deque<WaitingMessage> open, Set<String> stored) {
    List<WaitingMessage> batch = new ArrayList<>();
    Map<String, MoveTarget.Converted> converted = new LinkedHashMap<>();
    Map<String, RestanteException> refusals = new HashMap<>();
    long size = 0;
    for (WaitingMessage message : open) {
      batch.add(message);
      if (!stored.contains(message.id()) && !message.isExpired(clock.instant())) {
        try {
          MoveTarget.Converted one = target.convert(message);
          converted.put(message.id(), one);
          size += one.bytes();
        } catch (RestanteException refusal) {
          refusals.put(message.id(), refusal);
        }
      }
      if (!refusals.isEmpty() || batch.size() == BATCH_MESSAGES || size >= BATCH_BYTES) {
        break;
      }
    }
    refusals.putAll(place(List.copyOf(converted.values())));
    List<WaitingMessage> done = new ArrayList<>();
    for (WaitingMessage message : batch) {
      open.remove();
      if (refusals.containsKey(message.id())) {
        refused(message, refusals.get(message.id()));
        break;
      } else if (converted.containsKey(message.id())) {
        moved++;
        done.add(message);
      } else if (stored.contains(message.id())) {
        duplicates++;
        done.add(message);
      } else {
        expire(message);
      }
    }
    if (!done.isEmpty()) {
      onArrived(done);
    }
  }

  private void refused(WaitingMessage message, RestanteException refusal) {
    ErrorCode code = refusal.code();
    if (code == ErrorCode.RESOURCE_EXHAUSTED) {
      stop(code, FULL.formatted(target.address(), verbOfFull()));
    } else if (code.retryable() || code == ErrorCode.NOT_FOUND || code == ErrorCode.CONFLICT) {
      throw refusal;
    } else if (message.isExpired(clock.instant())) {
      expire(message);
    } else {
      fail(message, refusal);
    }
  }

  private void fail(WaitingMessage message, RestanteException refusal) {
    failed.add(message.coreId());
    failures.add(
        new MoveResult.MoveFailure(
            Long.toString(message.coreId()),
            message.jmsId(),
            refusal.code().name(),
            refusal.getMessage()));
    if (stopsAtFailure()) {
      stop(
          refusal.code(),
          "A message cannot move, so the later ones stay behind it. Remove the cause and run the move again, or skip failed messages.");
    } else if (failed.size() >= MAX_FAILURES) {
      stop(
          refusal.code(),
          MAX_FAILURES + " messages cannot move. Remove the causes, and run the move again.");
    }
  }

  private void expire(WaitingMessage message) {
    expired++;
    onExpired(message);
  }

  final int moved() {
    return moved;
  }

  /** Returns the number of messages that have their outcome. */
  final int decided() {
    return moved + duplicates + expired + failures.size();
  }

  final boolean mayContinue() {
    return stop == null && !deadline.isOver();
  }

  final void stop(ErrorCode code, String detail) {
    stop = new MoveResult.MoveStop(code.name(), detail);
  }
}
