package io.restante.scheduling.saga;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The encrypted content of a request.
 *
 * @param data null keeps the data
 * @param deadlineItem the item that the deadline sends, or null
 * @param deadlineAt null for no deadline
 * @param deadlineTarget null unless the deadline only sends its item
 */
record SagaContent(
    SagaPart.Draft data,
    List<SagaPart.Draft> steps,
    SagaPart.Draft deadlineItem,
    Instant deadlineAt,
    String deadlineTarget) {
  static final SagaContent NONE = new SagaContent(null, List.of(), null, null, null);

  private static final int MAX_BYTES = 4 << 20;

  /** The parts to write, and the deadline of the next revision. */
  record Applied(List<SagaPart> parts, SagaRow.Deadline deadline) {}

  int bytes() {
    return bytes(data) + bytes(deadlineItem) + steps.stream().mapToInt(SagaPart.Draft::bytes).sum();
  }

  private static int bytes(SagaPart.Draft part) {
    return part == null ? 0 : part.bytes();
  }

  /**
   * Numbers the new steps, and checks the limits of the saga.
   *
   * @param known the steps of the saga by their names
   */
  Applied applyTo(SagaRow saga, Map<String, SagaPart> known, Instant now) {
    List<SagaPart> parts = new ArrayList<>();
    for (SagaPart.Draft step : steps) {
      SagaPart earlier = known.get(step.step());
      if (earlier == null) {
        parts.add(step.at(saga.id(), known.size() + parts.size() + 1, now));
      } else if (!step.repeats(earlier)) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            step.digest()
                .whyUnrecognized(
                    earlier.digest(),
                    "The saga has the step %s with another undo item. Use another name."
                        .formatted(step.step())));
      }
    }
    if (known.size() + parts.size() > SagaPart.LAST_STEP) {
      throw new ValidationFailedException(
          "steps", "must be at most " + SagaPart.LAST_STEP + " in a saga");
    }
    int undoBytes =
        Stream.concat(known.values().stream(), parts.stream()).mapToInt(SagaPart::bytes).sum();
    if (undoBytes + bytes(data) + bytes(deadlineItem) > MAX_BYTES) {
      throw new ValidationFailedException("The content of a saga", "must have at most 4 MiB");
    }
    if (data != null) {
      parts.add(data.at(saga.id(), SagaPart.DATA, now));
    }
    if (deadlineItem != null) {
      parts.add(deadlineItem.at(saga.id(), SagaPart.DEADLINE, now));
    }
    int sentBytes = bytes(deadlineItem) + (deadlineTarget == null ? undoBytes : 0);
    return new Applied(
        parts,
        deadlineAt == null
            ? SagaRow.Deadline.NONE
            : new SagaRow.Deadline(deadlineAt, saga.revision() + 1, deadlineTarget, sentBytes));
  }
}
