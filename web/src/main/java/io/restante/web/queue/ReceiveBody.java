package io.restante.web.queue;

import io.restante.queue.ReceiveRequest;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The request of a consumer for messages of one queue. All fields are optional.
 *
 * @param ack the tokens of earlier deliveries to acknowledge first, up to 100
 * @param selector a message selector of JMS
 * @param cursor from the last response with this selector
 */
@Schema(name = "ReceiveRequest")
public record ReceiveBody(
    List<String> ack,
    String requestId,
    Integer maxMessages,
    Integer maxBytes,
    Integer leaseSeconds,
    Integer waitSeconds,
    Boolean complete,
    String selector,
    String cursor)
    implements Receives.Body {

  ReceiveRequest toRequest() {
    return request(requestId, maxMessages, maxBytes, leaseSeconds)
        .withComplete(Boolean.TRUE.equals(complete))
        .withSelector(selector)
        .withCursor(cursor);
  }

  public static ReceiveRequest request(
      String requestId, Integer maxMessages, Integer maxBytes, Integer leaseSeconds) {
    ReceiveRequest request =
        new ReceiveRequest(
            requestId,
            maxMessages == null ? 1 : maxMessages,
            maxBytes == null ? ReceiveRequest.DEFAULT_BYTES : maxBytes,
            leaseSeconds == null ? null : Duration.ofSeconds(leaseSeconds));
    return maxBytes == null ? request.allowingLarger() : request;
  }
}
