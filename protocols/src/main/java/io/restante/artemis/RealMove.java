package io.restante.artemis;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.OutgoingMessage;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Moves the head of a queue. Each batch is committed in Restante, and then removed from Artemis.
 *
 * <p>A crash between the two steps leaves messages in both. The next request finds their ids in the
 * target, and only removes them. It looks before it converts a message, so the principal, the
 * current limits of the target and the expiry of the message do not matter.
 */
final class RealMove extends QueueMove {
  RealMove(MoveSource source, MoveTarget target, Scope scope, InstantSource clock) {
    super(source, target, scope, clock);
  }

  @Override
  boolean walk() {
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

  /** A read can see a commit before its flush. This later commit flushes both. */
  @Override
  void beforeBatches(int messages) {
    target.begin(messages);
  }

  @Override
  Map<String, RestanteException> place(List<MoveTarget.Converted> batch) {
    List<OutgoingMessage> messages = batch.stream().map(MoveTarget.Converted::message).toList();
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

  @Override
  void onArrived(List<WaitingMessage> messages) {
    source.remove(messages);
  }

  @Override
  void onExpired(WaitingMessage message) {
    source.expire(message);
  }

  @Override
  boolean stopsAtFailure() {
    return !skipsFailed;
  }

  @Override
  String verbOfFull() {
    return "is";
  }

  @Override
  MoveCursor next() {
    return new MoveCursor(0, start.messages() + moved(), start.bytes(), failed);
  }
}
