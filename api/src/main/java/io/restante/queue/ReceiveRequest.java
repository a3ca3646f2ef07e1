package io.restante.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Objects;

/**
 * A request to lease messages.
 *
 * @param requestId an id for safe retries, or null. For a day, the same request with the same id
 *     returns the same deliveries
 * @param maxMessages the greatest number of messages, 1 to 100
 * @param maxBytes the greatest total size of their bodies, 1 byte to 16 MiB. If the next message is
 *     larger, the result is empty, and has {@link DeliveryPage#neededBytes()}
 * @param lease the length of the leases, from 1 second to the limit of the queue. Null for the
 *     default
 * @param defaultLease true if the lease is the default, which a lower limit of the queue shortens
 * @param complete true if the request must fail with {@code FORBIDDEN} instead of returning content
 *     without its protected parts
 * @param allowsLarger true if a message that is larger than {@code maxBytes} comes alone
 * @param selector a message selector of JMS, or null for all messages. Only a queue takes one
 * @param cursor the {@link DeliveryPage#cursor()} of the last receive with this selector, or null.
 *     With it, the queue does not search the same messages again
 */
public record ReceiveRequest(
    String requestId,
    int maxMessages,
    int maxBytes,
    Duration lease,
    boolean defaultLease,
    boolean complete,
    boolean allowsLarger,
    String selector,
    String cursor) {
  /** The greatest number of messages in one request. */
  public static final int MAX_MESSAGES = 100;

  /** The default of {@code maxBytes} over REST: 1 MiB. */
  public static final int DEFAULT_BYTES = 1 << 20;

  /** The greatest value of {@code maxBytes}. */
  public static final int MAX_BYTES = 16 << 20;

  /** The default length of a lease, unless the limit of the queue or group is lower. */
  public static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);

  /**
   * @throws ValidationFailedException if a field is absent or out of bounds
   */
  public ReceiveRequest {
    if (requestId != null) {
      Ids.require("requestId", requestId);
    }
    if (maxMessages < 1 || maxMessages > MAX_MESSAGES) {
      throw new ValidationFailedException("maxMessages", "must be 1 to " + MAX_MESSAGES);
    }
    if (maxBytes < 1 || maxBytes > MAX_BYTES) {
      throw new ValidationFailedException("maxBytes", "must be 1 to " + MAX_BYTES);
    }
    if (lease == null) {
      lease = DEFAULT_LEASE;
      defaultLease = true;
    }
    selector = selector == null || selector.isBlank() ? null : selector.strip();
    if (cursor != null && selector == null) {
      throw new ValidationFailedException("cursor", "must be absent without a selector");
    }
  }

  /** Creates a request. If the lease is null, it is the default. */
  public ReceiveRequest(String requestId, int maxMessages, int maxBytes, Duration lease) {
    this(requestId, maxMessages, maxBytes, lease, false, false, false, null, null);
  }

  /** Returns this request with {@link #complete()} set or cleared. */
  public ReceiveRequest withComplete(boolean required) {
    return new ReceiveRequest(
        requestId,
        maxMessages,
        maxBytes,
        lease,
        defaultLease,
        required,
        allowsLarger,
        selector,
        cursor);
  }

  /** Returns this request with {@link #allowsLarger()} set. */
  public ReceiveRequest allowingLarger() {
    return new ReceiveRequest(
        requestId, maxMessages, maxBytes, lease, defaultLease, complete, true, selector, cursor);
  }

  /** Returns this request for the messages that match a selector, such as {@code region = 'eu'}. */
  public ReceiveRequest withSelector(String condition) {
    return new ReceiveRequest(
        requestId,
        maxMessages,
        maxBytes,
        lease,
        defaultLease,
        complete,
        allowsLarger,
        condition,
        null);
  }

  /** Returns this request with the cursor of the last page. The cursor may be null. */
  public ReceiveRequest withCursor(String ofLastPage) {
    return new ReceiveRequest(
        requestId,
        maxMessages,
        maxBytes,
        lease,
        defaultLease,
        complete,
        allowsLarger,
        selector,
        ofLastPage);
  }

  /** Returns the length of the leases in a queue or group with this limit. */
  public Duration leaseWithin(int maxLeaseSeconds) {
    return defaultLease ? defaultWithin(maxLeaseSeconds) : lease;
  }

  /** Returns the default length of a lease in a queue or group with this limit. */
  public static Duration defaultWithin(int maxLeaseSeconds) {
    return Duration.ofSeconds(Math.min(DEFAULT_LEASE.toSeconds(), maxLeaseSeconds));
  }

  /** Returns a hash of the limits, the lease and the selector. A retry must have the same one. */
  public byte[] fingerprint() {
    try {
      MessageDigest hash = MessageDigest.getInstance("SHA-256");
      hash.update(Objects.requireNonNullElse(selector, "").getBytes(UTF_8));
      return hash.digest(
          ByteBuffer.allocate(Integer.BYTES + Integer.BYTES + Long.BYTES)
              .putInt(maxMessages)
              .putInt(maxBytes)
              .putLong(lease.toMillis())
              .array());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns a request for up to this number of messages, with the default size and lease. A message
   * above 1 MiB comes alone.
   */
  public static ReceiveRequest of(int maxMessages) {
    return new ReceiveRequest(null, maxMessages, DEFAULT_BYTES, null).allowingLarger();
  }
}
