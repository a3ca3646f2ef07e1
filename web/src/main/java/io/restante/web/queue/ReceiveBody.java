package io.restante.web.queue;

import io.restante.error.ValidationFailedException;
import io.restante.queue.ReceiveRequest;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The request of a consumer for messages of one queue. All fields are optional.
 *
 * @param ack the tokens of earlier deliveries to acknowledge first, up to 100
 */
@Schema(name = "ReceiveRequest")
public record ReceiveBody(
    List<String> ack,
    String requestId,
    Integer maxMessages,
    Integer maxBytes,
    Integer leaseSeconds,
    Integer waitSeconds) {
  private static final int LONGEST_WAIT = 25;
  private static final int MAX_ACKS = 100;

  /** Returns the tokens of the deliveries to acknowledge. Empty if there are none. */
  List<String> tokens() {
    if (ack != null && ack.size() > MAX_ACKS) {
      throw new ValidationFailedException("ack", "must have at most " + MAX_ACKS + " tokens");
    }
    return ack == null ? List.of() : ack;
  }

  ReceiveRequest toRequest() {
    return request(requestId, maxMessages, maxBytes, leaseSeconds);
  }

  /** Returns how long the request waits if the queue has no message. */
  Duration longestWait() {
    int seconds = waitSeconds == null ? 0 : waitSeconds;
    if (seconds < 0 || seconds > LONGEST_WAIT) {
      throw new ValidationFailedException("waitSeconds", "must be 0 to " + LONGEST_WAIT);
    }
    return Duration.ofSeconds(seconds);
  }

  static ReceiveRequest request(
      String requestId, Integer maxMessages, Integer maxBytes, Integer leaseSeconds) {
    return new ReceiveRequest(
        requestId,
        maxMessages == null ? 1 : maxMessages,
        maxBytes == null ? ReceiveRequest.DEFAULT_BYTES : maxBytes,
        leaseSeconds == null ? null : Duration.ofSeconds(leaseSeconds));
  }
}
