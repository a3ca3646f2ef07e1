package io.restante.artemis;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.time.Deadline;
import io.restante.queue.OutgoingMessage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs one request of a move. Each batch is committed in Restante, and then removed from Artemis.
 *
 * <p>A crash between the two steps leaves messages in both. The next request finds their ids in the
 * target, and only removes them. It looks before it converts a message, so the principal, the
 * current limits of the target and the expiry of the message do not matter.
 */
final class QueueMove {

  static final int MAX_MESSAGES = 1_000;

  /** The cursor has the id of each failed message, and must fit into a request. */
  static final int MAX_FAILURES = 1_000;

  private static final int BATCH_MESSAGES = 100;
  private static final int BATCH_BYTES = 1 << 20;

  private static final String CONSUMER =
      "The queue has a consumer in Artemis. Stop its MDBs, bridges and clients, and run the move again.";
  private static final String UNSETTLED =
      "Messages of the queue are in delivery, or in a prepared XA transaction. Let the transaction end or recover, and run the move again.";
  private static final String UNREACHABLE =
      "Artemis does not load the paged messages of the queue. Resume the queue if it is paused, end its prepared transactions, and move or remove its failed messages.";
  private static final String FULL =
      "The target %s %s full. Raise its maxStoredMessages or maxStoredBytes, or let its consumers work, and run the move again.";

  private final MoveSource source;
  private final MoveTarget target;
  private final InstantSource clock;
  private final boolean isDryRun;
  private final boolean skipsFailed;

  private final Set<Long> failed = new HashSet<>();
  private final List<MoveResult.MoveFailure> failures = new ArrayList<>();
  private MoveCursor start;
  private Deadline deadline;
  private MoveResult.MoveStop stop;
  private int moved;
  private int duplicates;
  private int expired;
  private long bytes;
  private long browsed;

  QueueMove(MoveSource source, MoveTarget target, MoveRequest request, InstantSource clock) {
    this.source = source;
    this.target = target;
    this.clock = clock;
    this.isDryRun = Objects.requireNonNullElse(request.dryRun(), false);
    this.skipsFailed = Objects.requireNonNullElse(request.skipFailed(), false);
  }

  /**
   * Runs the request. Call it only once.
   *
   * @param time after this time, no further batch begins
   */
  MoveResult run(MoveCursor from, Duration time, Function<MoveCursor, String> encoder) {
    start = from;
    deadline = Deadline.in(time);
    failed.addAll(from.failed());
    boolean hasMore = isUnused() && (isDryRun ? check() : move());
    if (stop == null && !hasMore && source.hasUnsettled()) {
      stop(ErrorCode.CONFLICT, source.hasConsumer() ? CONSUMER : UNSETTLED);
    }
    if (isDryRun && stop == null && !hasMore && source.isPausedWithPages()) {
      stop(ErrorCode.CONFLICT, UNREACHABLE);
    }
    long checked = isDryRun ? from.checked() + moved + duplicates + expired + failures.size() : 0;
    MoveCursor next =
        new MoveCursor(checked, from.messages() + moved, from.bytes() + bytes, failed);
    return new MoveResult(
        target.address(),
        moved,
        duplicates,
        expired,
        Math.max(0, source.size() - checked),
        failures,
        stop,
        hasMore && stop == null ? encoder.apply(next) : null);
  }

  /** A rollback returns a message to the head, so the others must not overtake it. */
  private boolean isUnused() {
    if (source.hasConsumer()) {
      stop(ErrorCode.CONFLICT, CONSUMER);
    } else if (!skipsFailed && source.hasUnsettled()) {
      stop(ErrorCode.CONFLICT, UNSETTLED);
    }
    return stop == null;
  }

  /** Moves the head of the queue. Returns true if more messages wait. */
  private boolean move() {
    if (!source.load(failed)) {
      stop(ErrorCode.CONFLICT, UNREACHABLE);
      return true;
    }
    source.whilePaused(
        () -> {
          if (isUnused()) {
            process(source.next(MAX_MESSAGES, failed));
          }
        });
    return source.hasMore(failed);
  }

  /** Checks the messages after the cursor. Returns true if more messages wait. */
  private boolean check() {
    List<WaitingMessage> page = new ArrayList<>();
    boolean isAtEnd =
        source.browse(
            message -> {
              if (browsed++ < start.checked()) {
                return !deadline.isOver();
              }
              page.add(message);
              if (page.size() < BATCH_MESSAGES) {
                return true;
              }
              boolean isDone = process(page);
              page.clear();
              return isDone && stop == null && !deadline.isOver();
            });
    if (!isAtEnd && browsed <= start.checked()) {
      stop(
          ErrorCode.RESOURCE_EXHAUSTED,
          "The queue is too long for a dry run, which has checked only its first messages. A real move has no such limit.");
    }
    return !isAtEnd || !process(page);
  }

  /** Returns true if each of the messages has its outcome. */
  private boolean process(List<WaitingMessage> messages) {
    if (messages.isEmpty()) {
      return true;
    }
    Set<String> stored = target.stored(messages.stream().map(WaitingMessage::id).toList());
    if (!isDryRun) {
      // A read can see a commit before its flush. This later commit flushes both.
      target.begin(messages.size());
    }
    Deque<WaitingMessage> open = new ArrayDeque<>(messages);
    do {
      runBatch(open, stored);
    } while (!open.isEmpty() && stop == null && !deadline.isOver());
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
    refusals.putAll(isDryRun ? reserve(converted) : store(converted));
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
    if (!isDryRun && !done.isEmpty()) {
      source.remove(done);
    }
  }

  /** Stores a batch. Returns its first refusal, by the id of the message. */
  private Map<String, RestanteException> store(Map<String, MoveTarget.Converted> batch) {
    List<OutgoingMessage> messages =
        batch.values().stream().map(MoveTarget.Converted::message).toList();
    if (!messages.isEmpty()) {
      List<? extends RequestDecision<?>> results = target.store(messages);
      for (int i = 0; i < messages.size(); i++) {
        if (results.get(i).refusal() != null) {
          return Map.of(messages.get(i).messageId(), results.get(i).refusal());
        }
      }
    }
    return Map.of();
  }

  /** Counts the room that a batch would need. Returns the same as {@link #store}. */
  private Map<String, RestanteException> reserve(Map<String, MoveTarget.Converted> batch) {
    long messages = start.messages() + moved;
    for (MoveTarget.Converted one : batch.values()) {
      bytes += one.bytes();
      if (!target.hasRoom(++messages, start.bytes() + bytes)) {
        return Map.of(
            one.message().messageId(),
            new RestanteException(ErrorCode.RESOURCE_EXHAUSTED, "The target would be full."));
      }
    }
    return Map.of();
  }

  private void refused(WaitingMessage message, RestanteException refusal) {
    ErrorCode code = refusal.code();
    if (code == ErrorCode.RESOURCE_EXHAUSTED) {
      stop(code, FULL.formatted(target.address(), isDryRun ? "would be" : "is"));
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
    if (!skipsFailed && !isDryRun) {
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
    if (!isDryRun) {
      source.expire(message);
    }
  }

  private void stop(ErrorCode code, String detail) {
    stop = new MoveResult.MoveStop(code.name(), detail);
  }
}
