package io.restante.delivery.push.outcome;

import io.restante.platform.backoff.BackOff;

/**
 * Classifies a failed HTTP call of a push subscription, to tell an outage of the endpoint from a
 * poison message. The cause sets how many different messages must fail in a row before the
 * subscription backs off.
 */
public enum CallFailureCause {
  /** The endpoint is unavailable or busy, or Restante may not call it. No message is at fault. */
  ENDPOINT(1),

  /** A proxy has no answer from the endpoint. That is an outage, unless other messages pass. */
  GATEWAY(1),

  /** The answer is late or broken. */
  NO_ANSWER(2),

  /** The endpoint has refused the message with another status. */
  STATUS(10);

  /** The number of different messages that must fail in a row before the push backs off. */
  final int inARow;

  CallFailureCause(int inARow) {
    this.inARow = inARow;
  }

  /** Returns the cause for the code of a call or of a back-off. */
  public static CallFailureCause of(String code) {
    return switch (code) {
      case "HTTP_429", "HTTP_503" -> ENDPOINT;
      case "HTTP_410", "HTTP_502", "HTTP_504" -> GATEWAY;
      case "TIMEOUT", "CONNECTION_FAILED", "ANSWER_TOO_LARGE" -> NO_ANSWER;
      default -> code.startsWith("HTTP_") ? STATUS : ENDPOINT;
    };
  }

  /**
   * Returns true if a push backs off for a cause that may also lie in its messages. It then probes
   * with many of them, and not with one.
   */
  public static boolean isDoubtful(BackOff backOff) {
    return backOff.isFailing() && of(backOff.lastError()) != ENDPOINT;
  }
}
