package io.restante.delivery.push.outcome;

import io.restante.platform.http.CheckedAddressClient;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.time.Duration;

/**
 * The result of a call for its message.
 *
 * @param code why the endpoint has not accepted the message, or null
 * @param retryAfter the wait that the endpoint asks for, or null
 * @param postponement the time for which a released message waits, or null if it keeps its place
 */
public record CallResult(Outcome outcome, String code, Duration retryAfter, Duration postponement) {
  /** No call was completed, and that is no fault of the endpoint. */
  public static final CallResult WITHDRAWN = released(null, null);

  /** The ways in which a push settles a message. */
  public enum Outcome {
    ACKED(Settlement.ACK),
    PARKED(Settlement.NACK),
    RELEASED(Settlement.RELEASE),
    NACKED(Settlement.NACK);

    public final Settlement settlement;

    Outcome(Settlement settlement) {
      this.settlement = settlement;
    }
  }

  public static CallResult released(String code, Duration retryAfter) {
    return new CallResult(Outcome.RELEASED, code, retryAfter, null);
  }

  /** Returns the result by the answer alone. {@link OutageRules} may postpone a nacked message. */
  public static CallResult of(CheckedAddressClient.Result call) {
    if (call.status() / 100 == 2) {
      return new CallResult(Outcome.ACKED, null, null, null);
    }
    String code = call.failure() == null ? "HTTP_" + call.status() : call.failure().name();
    return switch (CallFailureCause.of(code)) {
      case ENDPOINT -> released(code, call.retryAfter());
      case GATEWAY -> new CallResult(Outcome.NACKED, code, call.retryAfter(), null);
      case NO_ANSWER, STATUS ->
          new CallResult(call.status() == 422 ? Outcome.PARKED : Outcome.NACKED, code, null, null);
    };
  }

  CallResult postponedBy(Duration time) {
    return new CallResult(Outcome.RELEASED, code, retryAfter, time);
  }

  public DeliverySettlement settlement(String token) {
    return new DeliverySettlement(token, null, code, outcome == Outcome.PARKED, postponement, null);
  }
}
