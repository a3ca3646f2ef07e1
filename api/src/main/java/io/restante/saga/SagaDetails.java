package io.restante.saga;

import java.time.Instant;
import java.util.List;

/**
 * A saga with its content, but without the items that it may send.
 *
 * @param status its state and revision
 * @param data a JSON value, as text
 * @param steps the steps, in their order
 * @param deadline the deadline, or null
 * @param cancels whether the deadline cancels the saga
 */
public record SagaDetails(
    SagaStatus status, String data, List<RecordedStep> steps, Instant deadline, boolean cancels) {
  /**
   * A step.
   *
   * @param number its number, from 1 on
   * @param step its name
   * @param recordedAt when it was added
   */
  public record RecordedStep(int number, String step, Instant recordedAt) {}
}
