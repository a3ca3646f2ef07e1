package io.restante.delivery.webhook;

import java.time.Duration;
import java.util.Set;

/**
 * The result of a call.
 *
 * @param code the code of the error, such as {@code TIMEOUT}; null after a success
 * @param answered whether the host has answered in time, even with an error
 * @param retryAfter the wait that the receiver asks for, or null
 */
record WebhookOutcome(String code, boolean answered, Duration retryAfter) {
  private static final WebhookOutcome SUCCESS = new WebhookOutcome(null, true, null);
  private static final int SUCCESSES = 200;
  private static final int REDIRECTIONS = 300;
  private static final Set<String> BUSY = Set.of("HTTP_429", "HTTP_502", "HTTP_503", "HTTP_504");

  static WebhookOutcome ofStatus(int status, Duration retryAfter) {
    return status >= SUCCESSES && status < REDIRECTIONS
        ? SUCCESS
        : new WebhookOutcome("HTTP_" + status, true, retryAfter);
  }

  static WebhookOutcome unreachable(String code) {
    return new WebhookOutcome(code, false, null);
  }

  /** Returns the result if no call was made. This is no failure of the host. */
  static WebhookOutcome notSent(String code) {
    return new WebhookOutcome(code, true, null);
  }

  boolean isSuccess() {
    return code == null;
  }

  WebhookLanes.Result result() {
    if (isSuccess()) {
      return WebhookLanes.Result.SUCCESS;
    }
    return answered ? WebhookLanes.Result.ERROR : WebhookLanes.Result.NO_ANSWER;
  }

  /** Returns true if a failed call has found the receiver unreachable or overloaded. */
  boolean isUnavailable() {
    return !answered || BUSY.contains(code);
  }
}
