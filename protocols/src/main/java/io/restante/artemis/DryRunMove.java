package io.restante.artemis;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks the messages after the cursor, and changes neither queue. The cursor sums up the room that
 * they would need in the target.
 */
final class DryRunMove extends QueueMove {
  private long bytes;
  private long browsed;

  DryRunMove(MoveSource source, MoveTarget target, Scope scope, InstantSource clock) {
    super(source, target, scope, clock);
  }

  @Override
  boolean walk() {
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
              return isDone && mayContinue();
            });
    if (!isAtEnd && browsed <= start.checked()) {
      stop(
          ErrorCode.RESOURCE_EXHAUSTED,
          "The queue is too long for a dry run, which has checked only its first messages. A real move has no such limit.");
    }
    return !isAtEnd || !process(page);
  }

  @Override
  Map<String, RestanteException> place(List<MoveTarget.Converted> batch) {
    long messages = start.messages() + moved();
    for (MoveTarget.Converted one : batch) {
      bytes += one.bytes();
      if (!target.hasRoom(++messages, start.bytes() + bytes)) {
        return Map.of(
            one.message().messageId(),
            new RestanteException(ErrorCode.RESOURCE_EXHAUSTED, "The target would be full."));
      }
    }
    return Map.of();
  }

  @Override
  void onEnd() {
    if (source.isPausedWithPages()) {
      stop(ErrorCode.CONFLICT, UNREACHABLE);
    }
  }

  @Override
  boolean stopsAtFailure() {
    return false;
  }

  @Override
  String verbOfFull() {
    return "would be";
  }

  @Override
  MoveCursor next() {
    return new MoveCursor(
        start.checked() + decided(), start.messages() + moved(), start.bytes() + bytes, failed);
  }
}
