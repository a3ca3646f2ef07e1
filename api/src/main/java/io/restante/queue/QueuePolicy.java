package io.restante.queue;

import io.restante.error.ErrorCode;
import io.restante.error.Ranges;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import java.time.Duration;

/**
 * The limits of a queue, and its rules for order and retries.
 *
 * <p>The size of a message is that of its body: see {@link OutgoingMessage#payload()}.
 *
 * <p>In the Java client, an enum is null if the value of the server is newer than the client. A
 * request with such settings keeps that value.
 *
 * @param maxAttempts the number of attempts after which a message is parked, 1 to 1,000
 * @param maxStoredMessages the greatest number of messages that are not finished, with parked ones
 * @param maxStoredBytes the greatest total size of these messages, at least {@code
 *     payloadLimitBytes}
 * @param maxInFlightMessages the greatest number of leased messages
 * @param maxInFlightBytes the greatest total size of leased messages, at least {@code
 *     payloadLimitBytes}: a larger message could never be delivered
 * @param maxLeaseSeconds the longest lease, 1 to 43,200
 * @param retryBaseMillis the delay after the first failed attempt. With 0, a failed message keeps
 *     its place
 * @param retryMaxMillis the longest delay, from {@code retryBaseMillis} to 366 days
 * @param retryFactor the factor by which the delay grows with each further attempt, above 0
 * @param retryJitter whether delays are random
 * @param maxDeadLetterMessages the greatest number of parked messages, at most {@code
 *     maxStoredMessages}, which is also the value of null
 * @param maxDeadLetterBytes the greatest total size of parked messages, at most {@code
 *     maxStoredBytes}, which is also the value of null. A larger message waits as {@link
 *     MessageState#PENDING_DEAD_LETTER}
 * @param ordering the order of deliveries
 * @param parkedHead the effect of parked messages on later ones. {@link ParkedHead#BLOCK} requires
 *     {@link QueueOrdering#STRICT_PER_KEY}
 * @param payloadLimitBytes the greatest size of a message, 1 byte to 15 MiB
 * @param maxInFlightPerKey the greatest number of leased messages with one fairness key. A queue
 *     without this limit has null. In a request, 0 removes the limit, and null keeps it
 * @param maxLeasesPerSecond the greatest rate of leases, 0.001 to 10,000, for all consumers
 *     together. Null and 0 are as in {@code maxInFlightPerKey}
 * @param defaultTtlSeconds the time to live of messages without {@code expiresAt}, at most 366
 *     days. It begins when the message is due. Null and 0 are as in {@code maxInFlightPerKey}
 * @param onExpiry what happens to an expired message. A queue that deletes it has null. In a
 *     request, null keeps the setting, unless the request names an {@code expiryQueue}
 * @param deadLetterQueue the queue of the same domain to which dead letters are moved. A queue
 *     without one has null. In a request, an empty name removes the setting, and null keeps it
 * @param expiryQueue as {@code deadLetterQueue}, for expired messages. It implies {@link
 *     OnExpiry#PARK}
 * @param maxReplaceDelaySeconds a message with a replace key is due at most this long after the
 *     first send of its chain, at most 366 days. Null and 0 are as in {@code maxInFlightPerKey}
 * @param lastValue whether the JMS property {@code _AMQ_LVQ_NAME} is a replace key. A queue without
 *     this setting has null. In a request, false removes it, and null keeps it
 * @param maxMoves a message goes to the {@code deadLetterQueue} or {@code expiryQueue} only if it
 *     has had fewer such moves, at most 1,000. Without this setting, it moves once. Null and 0 are
 *     as in {@code maxInFlightPerKey}
 * @param messageGroups whether ordering keys behave as the message groups of JMS: a delayed message
 *     joins its key when it is due, and a message without a key waits for no other. It requires
 *     {@link QueueOrdering#STRICT_PER_KEY}. Null and false are as in {@code lastValue}
 */
public record QueuePolicy(
    int maxAttempts,
    long maxStoredMessages,
    long maxStoredBytes,
    long maxInFlightMessages,
    long maxInFlightBytes,
    int maxLeaseSeconds,
    long retryBaseMillis,
    long retryMaxMillis,
    double retryFactor,
    RetryJitter retryJitter,
    Long maxDeadLetterMessages,
    Long maxDeadLetterBytes,
    QueueOrdering ordering,
    ParkedHead parkedHead,
    int payloadLimitBytes,
    Integer maxInFlightPerKey,
    Double maxLeasesPerSecond,
    Long defaultTtlSeconds,
    OnExpiry onExpiry,
    String deadLetterQueue,
    String expiryQueue,
    Long maxReplaceDelaySeconds,
    Boolean lastValue,
    Integer maxMoves,
    Boolean messageGroups) {

  /** The greatest size of a message that is not large. See {@link #LARGEST_PAYLOAD_LIMIT}. */
  public static final int LARGEST_PAYLOAD = 1 << 20;

  /** The greatest {@code payloadLimitBytes} of a queue or a topic: 15 MiB. */
  public static final int LARGEST_PAYLOAD_LIMIT = 15 << 20;

  /**
   * The longest delay in any queue. With this limit, the database can store the time of each retry.
   */
  public static final long LONGEST_RETRY_MILLIS = RetryPolicy.LONGEST_MILLIS;

  /** The policy of a queue that is created without one. */
  public static final QueuePolicy DEFAULT = builder().build();

  private static final int MAX_ATTEMPTS = 1_000;
  private static final int MAX_MOVES = 1_000;
  private static final int LONGEST_LEASE = 43_200;
  private static final long LONGEST_SECONDS = 366L * 24 * 60 * 60;
  private static final double LOWEST_RATE = 0.001;
  private static final double HIGHEST_RATE = 10_000;

  /**
   * @throws ValidationFailedException if a field is out of bounds, or contradicts another one
   */
  public QueuePolicy {
    requireWithin("maxAttempts", maxAttempts, 1, MAX_ATTEMPTS);
    requireWithin("maxStoredMessages", maxStoredMessages, 1, Long.MAX_VALUE);
    requireWithin("maxStoredBytes", maxStoredBytes, 1, Long.MAX_VALUE);
    requireWithin("maxInFlightMessages", maxInFlightMessages, 1, Long.MAX_VALUE);
    requireWithin("maxInFlightBytes", maxInFlightBytes, 1, Long.MAX_VALUE);
    requireWithin("maxLeaseSeconds", maxLeaseSeconds, 1, LONGEST_LEASE);
    new RetryPolicy(retryBaseMillis, retryMaxMillis, retryFactor, retryJitter);
    requireWithin("payloadLimitBytes", payloadLimitBytes, 1, LARGEST_PAYLOAD_LIMIT);
    requirePayloadWithin("maxStoredBytes", maxStoredBytes, payloadLimitBytes);
    requirePayloadWithin("maxInFlightBytes", maxInFlightBytes, payloadLimitBytes);
    requireShare("maxDeadLetterMessages", maxDeadLetterMessages, maxStoredMessages);
    requireShare("maxDeadLetterBytes", maxDeadLetterBytes, maxStoredBytes);
    if (parkedHead == ParkedHead.BLOCK && ordering == QueueOrdering.COMPETING) {
      Ranges.exceeded("parkedHead", "BLOCK needs ordering STRICT_PER_KEY");
    }
    if (isOn(messageGroups) && ordering == QueueOrdering.COMPETING) {
      Ranges.exceeded("messageGroups", "needs ordering STRICT_PER_KEY");
    }
    if (maxInFlightPerKey != null) {
      requireWithin("maxInFlightPerKey", maxInFlightPerKey, 0, Long.MAX_VALUE);
    }
    if (maxLeasesPerSecond != null
        && maxLeasesPerSecond != 0
        && !(maxLeasesPerSecond >= LOWEST_RATE && maxLeasesPerSecond <= HIGHEST_RATE)) {
      Ranges.exceeded("maxLeasesPerSecond", "must be 0.001 to 10000, or 0 for no limit");
    }
    if (maxMoves != null) {
      requireWithin("maxMoves", maxMoves, 0, MAX_MOVES);
    }
    requireSeconds("defaultTtlSeconds", defaultTtlSeconds);
    requireSeconds("maxReplaceDelaySeconds", maxReplaceDelaySeconds);
    if (deadLetterQueue != null && !deadLetterQueue.isEmpty()) {
      Identifiers.require("deadLetterQueue", deadLetterQueue);
    }
    if (expiryQueue != null && !expiryQueue.isEmpty()) {
      Identifiers.require("expiryQueue", expiryQueue);
      if (onExpiry == OnExpiry.DELETE) {
        Ranges.exceeded("onExpiry", "must be PARK while the queue has an expiryQueue");
      }
    }
  }

  /** Returns this policy with a limit for the leased messages of each fairness key. 0 is none. */
  public QueuePolicy withMaxInFlightPerKey(int messages) {
    return toBuilder().maxInFlightPerKey(messages).build();
  }

  /** Returns this policy with a limit for the rate of leases. 0 is none. */
  public QueuePolicy withMaxLeasesPerSecond(double leases) {
    return toBuilder().maxLeasesPerSecond(leases).build();
  }

  /** Returns a builder with the values of {@link #DEFAULT}. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns a builder with the values of this policy. */
  public Builder toBuilder() {
    return builder()
        .maxAttempts(maxAttempts)
        .maxStoredMessages(maxStoredMessages)
        .maxStoredBytes(maxStoredBytes)
        .maxInFlightMessages(maxInFlightMessages)
        .maxInFlightBytes(maxInFlightBytes)
        .maxLeaseSeconds(maxLeaseSeconds)
        .retry(retry())
        .maxDeadLetterMessages(maxDeadLetterMessages)
        .maxDeadLetterBytes(maxDeadLetterBytes)
        .ordering(ordering)
        .parkedHead(parkedHead)
        .payloadLimitBytes(payloadLimitBytes)
        .maxInFlightPerKey(maxInFlightPerKey)
        .maxLeasesPerSecond(maxLeasesPerSecond)
        .defaultTtlSeconds(defaultTtlSeconds)
        .onExpiry(onExpiry)
        .deadLetterQueue(deadLetterQueue)
        .expiryQueue(expiryQueue)
        .maxReplaceDelaySeconds(maxReplaceDelaySeconds)
        .lastValue(lastValue)
        .maxMoves(maxMoves)
        .messageGroups(messageGroups);
  }

  /** Returns the greatest number of parked messages. */
  public long deadLetterMessages() {
    return maxDeadLetterMessages == null ? maxStoredMessages : maxDeadLetterMessages;
  }

  /** Returns the greatest total size of parked messages. */
  public long deadLetterBytes() {
    return maxDeadLetterBytes == null ? maxStoredBytes : maxDeadLetterBytes;
  }

  /**
   * Checks that a queue with this policy can get another one. The order of a queue that holds
   * messages is fixed.
   *
   * @param wanted the new policy
   * @param empty whether the queue holds no messages
   * @throws RestanteException {@code CONFLICT} if the change is not possible
   */
  public void requireChangeable(QueuePolicy wanted, boolean empty) {
    if (!empty && (ordering != wanted.ordering || parkedHead != wanted.parkedHead)) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The queue holds messages, so ordering and parkedHead cannot change. Empty it first.");
    }
    if (!empty && isOn(messageGroups) != isOn(wanted.messageGroups)) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The queue holds messages, so messageGroups cannot change. Empty it first.");
    }
  }

  /**
   * Returns the length of a lease if this policy allows it.
   *
   * @throws ValidationFailedException if the length is null or out of bounds
   */
  public Duration requireLease(Duration length) {
    if (length == null) {
      throw new ValidationFailedException("leaseSeconds", "is required");
    }
    if (length.compareTo(Duration.ofSeconds(1)) < 0
        || length.compareTo(Duration.ofSeconds(maxLeaseSeconds)) > 0) {
      throw new ValidationFailedException("leaseSeconds", "must be 1 to " + maxLeaseSeconds);
    }
    return length;
  }

  /** Returns the delays after failed attempts. */
  public RetryPolicy retry() {
    // The constructor has checked the values, unless they are those of a later server.
    return Ranges.unchecked(
        () -> new RetryPolicy(retryBaseMillis, retryMaxMillis, retryFactor, retryJitter));
  }

  /** Collects the components of a policy. {@link QueuePolicy} describes each of them. */
  public static final class Builder {
    private int maxAttempts = 5;
    private long maxStoredMessages = 100_000;
    private long maxStoredBytes = 1L << 30;
    private long maxInFlightMessages = 1_000;
    private long maxInFlightBytes = 64L << 20;
    private int maxLeaseSeconds = 300;
    private RetryPolicy retry = RetryPolicy.DEFAULT;
    private Long maxDeadLetterMessages;
    private Long maxDeadLetterBytes;
    private QueueOrdering ordering = QueueOrdering.COMPETING;
    private ParkedHead parkedHead = ParkedHead.CONTINUE;
    private int payloadLimitBytes = 256 << 10;
    private Integer maxInFlightPerKey;
    private Double maxLeasesPerSecond;
    private Long defaultTtlSeconds;
    private OnExpiry onExpiry;
    private String deadLetterQueue;
    private String expiryQueue;
    private Long maxReplaceDelaySeconds;
    private Boolean lastValue;
    private Integer maxMoves;
    private Boolean messageGroups;

    private Builder() {}

    public Builder maxAttempts(int maxAttempts) {
      this.maxAttempts = maxAttempts;
      return this;
    }

    public Builder maxStoredMessages(long maxStoredMessages) {
      this.maxStoredMessages = maxStoredMessages;
      return this;
    }

    public Builder maxStoredBytes(long maxStoredBytes) {
      this.maxStoredBytes = maxStoredBytes;
      return this;
    }

    public Builder maxInFlightMessages(long maxInFlightMessages) {
      this.maxInFlightMessages = maxInFlightMessages;
      return this;
    }

    public Builder maxInFlightBytes(long maxInFlightBytes) {
      this.maxInFlightBytes = maxInFlightBytes;
      return this;
    }

    public Builder maxLeaseSeconds(int maxLeaseSeconds) {
      this.maxLeaseSeconds = maxLeaseSeconds;
      return this;
    }

    public Builder retry(RetryPolicy retry) {
      this.retry = retry;
      return this;
    }

    public Builder maxDeadLetterMessages(Long maxDeadLetterMessages) {
      this.maxDeadLetterMessages = maxDeadLetterMessages;
      return this;
    }

    public Builder maxDeadLetterBytes(Long maxDeadLetterBytes) {
      this.maxDeadLetterBytes = maxDeadLetterBytes;
      return this;
    }

    public Builder ordering(QueueOrdering ordering) {
      this.ordering = ordering;
      return this;
    }

    public Builder parkedHead(ParkedHead parkedHead) {
      this.parkedHead = parkedHead;
      return this;
    }

    public Builder payloadLimitBytes(int payloadLimitBytes) {
      this.payloadLimitBytes = payloadLimitBytes;
      return this;
    }

    public Builder maxInFlightPerKey(Integer maxInFlightPerKey) {
      this.maxInFlightPerKey = maxInFlightPerKey;
      return this;
    }

    public Builder maxLeasesPerSecond(Double maxLeasesPerSecond) {
      this.maxLeasesPerSecond = maxLeasesPerSecond;
      return this;
    }

    public Builder defaultTtlSeconds(Long defaultTtlSeconds) {
      this.defaultTtlSeconds = defaultTtlSeconds;
      return this;
    }

    public Builder onExpiry(OnExpiry onExpiry) {
      this.onExpiry = onExpiry;
      return this;
    }

    public Builder deadLetterQueue(String deadLetterQueue) {
      this.deadLetterQueue = deadLetterQueue;
      return this;
    }

    public Builder expiryQueue(String expiryQueue) {
      this.expiryQueue = expiryQueue;
      return this;
    }

    public Builder maxReplaceDelaySeconds(Long maxReplaceDelaySeconds) {
      this.maxReplaceDelaySeconds = maxReplaceDelaySeconds;
      return this;
    }

    public Builder lastValue(Boolean lastValue) {
      this.lastValue = lastValue;
      return this;
    }

    public Builder maxMoves(Integer maxMoves) {
      this.maxMoves = maxMoves;
      return this;
    }

    public Builder messageGroups(Boolean messageGroups) {
      this.messageGroups = messageGroups;
      return this;
    }

    /**
     * Returns the policy.
     *
     * @throws ValidationFailedException if a component is out of bounds, or contradicts another one
     */
    public QueuePolicy build() {
      return new QueuePolicy(
          maxAttempts,
          maxStoredMessages,
          maxStoredBytes,
          maxInFlightMessages,
          maxInFlightBytes,
          maxLeaseSeconds,
          retry.baseMillis(),
          retry.maxMillis(),
          retry.factor(),
          retry.jitter(),
          maxDeadLetterMessages,
          maxDeadLetterBytes,
          ordering,
          parkedHead,
          payloadLimitBytes,
          maxInFlightPerKey,
          maxLeasesPerSecond,
          defaultTtlSeconds,
          onExpiry,
          deadLetterQueue,
          expiryQueue,
          maxReplaceDelaySeconds,
          lastValue,
          maxMoves,
          messageGroups);
    }
  }

  private static boolean isOn(Boolean flag) {
    return flag != null && flag;
  }

  private static void requireWithin(String field, long value, long min, long max) {
    if (value < min || value > max) {
      Ranges.exceeded(
          field,
          max == Long.MAX_VALUE ? "must be at least " + min : "must be " + min + " to " + max);
    }
  }

  private static void requirePayloadWithin(String field, long limit, int payloadLimit) {
    if (payloadLimit > limit) {
      Ranges.exceeded(
          "payloadLimitBytes",
          "is " + payloadLimit + " and must be at most " + field + ", which is " + limit);
    }
  }

  private static void requireShare(String field, Long share, long whole) {
    if (share != null) {
      requireWithin(field, share, 1, whole);
    }
  }

  private static void requireSeconds(String field, Long seconds) {
    if (seconds != null) {
      requireWithin(field, seconds, 0, LONGEST_SECONDS);
    }
  }
}
