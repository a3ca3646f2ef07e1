package io.restante.queue;

import io.restante.access.Protection;
import io.restante.content.AmqpForm;
import io.restante.content.Payloads;
import java.time.Instant;
import java.util.Map;

/**
 * A leased message: one attempt to process it.
 *
 * @param messageId the id that the producer gave the message
 * @param payload the JSON value that the producer sent, as text
 * @param headers the headers that the producer sent
 * @param orderingKey the ordering key, or null if the queue has none
 * @param token the secret with which this consumer settles the delivery
 * @param fence a number that rises with each lease of the queue. If the consumer stores it with its
 *     own data, it can refuse late writes of earlier consumers, whose fence is lower
 * @param attempt the number of this attempt, beginning at 1. A release does not count as an attempt
 * @param leaseUntil the time at which the lease expires. Then another consumer can get the message
 * @param generation 1, and one more for each redrive. Each generation begins again with attempt 1
 * @param redacted the parts that were left out if they were there, because the caller lacks {@code
 *     protected:read}. Null if the content is complete
 * @param contentType null if the payload is any JSON value. Otherwise a media type: see {@link
 *     Payloads}
 * @param amqp null, unless an AMQP client has sent it
 * @param subqueue the priority and the fairness key
 * @param verifiedSender the sender of the envelope, if the forward of a mailbox has sent the
 *     message. Otherwise null
 */
public record Delivery(
    String messageId,
    String payload,
    Map<String, String> headers,
    String orderingKey,
    String token,
    long fence,
    int attempt,
    Instant leaseUntil,
    int generation,
    Protection redacted,
    String contentType,
    AmqpForm amqp,
    Subqueue subqueue,
    VerifiedSender verifiedSender) {

  /** Returns the content as text: the JSON, the text, or the bytes read as UTF-8. */
  public String text() {
    return Payloads.text(contentType, payload);
  }

  /** Returns the content as bytes. JSON and text are in UTF-8. */
  public byte[] bytes() {
    return Payloads.bytes(contentType, payload);
  }
}
