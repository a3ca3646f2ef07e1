package io.restante.push;

import io.restante.backoff.SendReport;
import io.restante.http.CheckedClient;
import io.restante.http.HttpFailure;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.time.Duration;

/**
 * The result of a call for its message.
 *
 * @param code why the endpoint has not accepted the message, or null
 * @param retryAfter the wait that the endpoint asks for, or null
 */
record CallResult(Outcome outcome, String code, Duration retryAfter) {
  /** No call was completed, and that is no fault of the endpoint. */
  static final CallResult WITHDRAWN = new CallResult(Outcome.RELEASED, null, null);

  /** The ways in which a push settles a message. */
  enum Outcome {
    ACKED(Settlement.ACK),
    PARKED(Settlement.NACK),
    RELEASED(Settlement.RELEASE),
    NACKED(Settlement.NACK);

    final Settlement settlement;

    Outcome(Settlement settlement) {
      this.settlement = settlement;
    }
  }

  static CallResult of(CheckedClient.Result call) {
    if (call.failure() != null) {
      boolean reached = call.sent() && call.failure() != HttpFailure.TLS_FAILED;
      return new CallResult(
          reached ? Outcome.NACKED : Outcome.RELEASED, call.failure().name(), null);
    }
    String code = "HTTP_" + call.status();
    return switch (call.status()) {
      case 422 -> new CallResult(Outcome.PARKED, code, null);
      case 429, 503 -> new CallResult(Outcome.RELEASED, code, call.retryAfter());
      default ->
          call.status() / 100 == 2
              ? new CallResult(Outcome.ACKED, null, null)
              : new CallResult(Outcome.NACKED, code, null);
    };
  }

  DeliverySettlement settlement(String token) {
    return new DeliverySettlement(token, null, code, outcome == Outcome.PARKED);
  }

  /**
   * Returns the result for the back-off. An endpoint that refuses one message for good is at work.
   *
   * @param nackFails whether a nack begins or continues a back-off
   */
  SendReport report(boolean nackFails) {
    return switch (outcome) {
      case ACKED -> SendReport.ACCEPTED;
      case PARKED -> SendReport.IDLE;
      case RELEASED -> code == null ? SendReport.UNDECIDED : SendReport.failed(code, retryAfter);
      case NACKED -> nackFails ? SendReport.failed(code, null) : SendReport.UNDECIDED;
    };
  }
}
