package io.restante.delivery.transfer;

import io.restante.error.ErrorCode;
import io.restante.platform.backoff.SendReport;
import io.restante.platform.http.HttpFailure;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The result of forwarding one message.
 *
 * @param code why the target does not have the message, or null
 * @param retryAfter the wait that the target asks for, or null
 * @param mayBeStored false if it is certain that the target has not stored the message in this
 *     attempt
 */
record SendResult(Outcome outcome, String code, Duration retryAfter, boolean mayBeStored) {
  static final SendResult ACCEPTED = new SendResult(Outcome.ACKED, null, null, true);

  /** The code of each answer with status 413. */
  static final String TOO_LARGE = "HTTP_413";

  /** With waits of up to 4 seconds, a forward passes 1,000 refused messages within a minute. */
  private static final int DOUBLINGS_AFTER_PARKING = 2;

  /** A server may also cut the connection of a request that it finds too large. */
  private static final Set<String> LARGE_BATCH_ERRORS =
      Set.of(
          HttpFailure.TIMEOUT.name(), HttpFailure.CONNECTION_FAILED.name(), "HTTP_408", "HTTP_504");

  /** Restante gives these refusals only for messages that it has not stored. */
  private static final Set<String> NOTHING_STORED =
      Set.of(
          ErrorCode.FORBIDDEN.name(),
          ErrorCode.NOT_FOUND.name(),
          ErrorCode.RESOURCE_EXHAUSTED.name(),
          ErrorCode.RATE_LIMITED.name(),
          ErrorCode.OVERLOADED.name(),
          ErrorCode.RECOVERY_REQUIRED.name());

  /**
   * These refusals concern the target, not the message. They end when an administrator repairs the
   * target.
   */
  private static final Set<String> TARGET_ERRORS =
      Set.of(ErrorCode.FORBIDDEN.name(), ErrorCode.NOT_FOUND.name());

  /** The ways in which a forward settles a message. */
  enum Outcome {
    ACKED,
    RELEASED,
    PARKED
  }

  /** Returns the result for a failure. Unless its code excludes it, the message may be stored. */
  static SendResult released(String code, Duration retryAfter) {
    return new SendResult(Outcome.RELEASED, code, retryAfter, !NOTHING_STORED.contains(code));
  }

  /** Returns the result for a message that cannot have reached the target queue. */
  static SendResult undelivered(String code, Duration retryAfter) {
    return new SendResult(Outcome.RELEASED, code, retryAfter, false);
  }

  static SendResult parked(String reason) {
    return new SendResult(Outcome.PARKED, reason, null, false);
  }

  /** Returns the result for an item that the target has refused. */
  static SendResult refused(String code, boolean retryable, Duration retryAfter) {
    return retryable || TARGET_ERRORS.contains(code) ? released(code, retryAfter) : parked(code);
  }

  /**
   * Sums up the answer of the target. A parked message is a failure only if the target has accepted
   * no other. The wait after it stays short, so that a good message does not wait long behind
   * refused ones. A batch that is too large is no failure, because a smaller one follows at once.
   */
  static SendReport report(List<SendResult> answer) {
    if (answer.isEmpty() || (answer.size() > 1 && answer.get(0).isTooLarge())) {
      return SendReport.UNDECIDED;
    }
    boolean accepted = answer.contains(ACCEPTED);
    SendResult failure =
        answer.stream()
            .filter(result -> result.outcome() == Outcome.RELEASED)
            .findFirst()
            .orElse(accepted ? null : answer.get(0));
    if (failure == null) {
      return SendReport.ACCEPTED;
    }
    SendReport report =
        new SendReport(
            accepted, failure.code(), failure.retryAfter(), false, SendReport.ALL_FAILURES);
    return failure.outcome() == Outcome.PARKED
        ? report.keeping(answer.size() == 1 ? 0 : DOUBLINGS_AFTER_PARKING)
        : report;
  }

  boolean isInvalid() {
    return ErrorCode.VALIDATION_FAILED.name().equals(code);
  }

  boolean isTooLarge() {
    return TOO_LARGE.equals(code);
  }

  /** Returns true if a smaller batch might have succeeded. */
  boolean mayBeTooLarge() {
    return isTooLarge()
        || (outcome == Outcome.RELEASED && mayBeStored && LARGE_BATCH_ERRORS.contains(code));
  }
}
