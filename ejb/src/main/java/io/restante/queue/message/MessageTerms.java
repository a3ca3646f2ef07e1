package io.restante.queue.message;

import io.restante.engine.body.AbsoluteExpiry;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Times;
import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.MessageOrigin;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.Subqueue;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The properties that a producer gives to a message.
 *
 * @param digest the hash of the message and its producer
 * @param bytes the size of payload and headers, before encryption
 * @param orderingKey null if the message waits for no other
 * @param notBefore the message is not leased before this time; null for at once
 * @param expiresAt the message is not leased from this time on; null for never
 * @param origin null unless the message was forwarded
 * @param keyIfNeeded whether a queue without order ignores the key. A forward or an AMQP client
 *     does not know the order of its target
 * @param replacement null if the message has no replace key
 */
public record MessageTerms(
    String messageId,
    KeyedDigest digest,
    int bytes,
    String orderingKey,
    Instant notBefore,
    Instant expiresAt,
    MessageOrigin origin,
    boolean keyIfNeeded,
    Subqueue subqueue,
    ReplacementTerms replacement) {

  /** Returns true if a queue refuses messages without an ordering key. */
  public static boolean requiresKey(QueuePolicy policy) {
    return policy.ordering() == QueueOrdering.STRICT_PER_KEY && policy.messageGroups() == null;
  }

  /**
   * Requires that the queue can deliver the message.
   *
   * @throws ValidationFailedException if the message could never be leased, or if its ordering key
   *     does not fit the queue
   */
  public void require(QueuePolicy policy, Instant now) {
    if (bytes > policy.payloadLimitBytes()) {
      throw new ValidationFailedException(
          "payload",
          "must be at most "
              + policy.payloadLimitBytes()
              + " bytes with headers, the payloadLimitBytes of the queue");
    }
    if (isExpired(now)) {
      throw new ValidationFailedException("expiresAt", "must be in the future");
    }
    if (expiresAt != null && notBefore != null && !expiresAt.isAfter(notBefore)) {
      throw new ValidationFailedException("expiresAt", "must be after notBefore");
    }
    if (requiresKey(policy) && orderingKey == null) {
      throw new ValidationFailedException("orderingKey", "is required in this queue");
    }
    if (policy.ordering() == QueueOrdering.COMPETING && orderingKey != null) {
      throw new ValidationFailedException("orderingKey", "must be absent in this queue");
    }
  }

  /** Returns true if {@link #require} accepts the message. */
  public boolean isValid(QueuePolicy policy, Instant now) {
    try {
      require(policy, now);
      return true;
    } catch (ValidationFailedException invalid) {
      return false;
    }
  }

  /**
   * Returns the terms with the ordering key for a queue. A forwarded message loses its key if the
   * queue has no order.
   *
   * @param defaultKey the key if the message has none, or null
   */
  public MessageTerms forQueue(QueuePolicy policy, DefaultKey defaultKey) {
    if (policy.ordering() == QueueOrdering.STRICT_PER_KEY) {
      return orderingKey == null && defaultKey != null ? withKey(defaultKey.in(policy)) : this;
    }
    return keyIfNeeded ? withKey(null) : this;
  }

  /** Returns true if the time to live of an AMQP or JMS message has ended since its send. */
  public boolean isLate(Instant now) {
    return keyIfNeeded && origin == null && isExpired(now);
  }

  public boolean isExpired(Instant now) {
    return expiresAt != null && !expiresAt.isAfter(now);
  }

  /**
   * Returns the terms with the replace key that holds at a time. The message may have expired or
   * become due since its send.
   */
  public MessageTerms at(Instant now) {
    if (isExpired(now)) {
      return withReplacement(null);
    }
    return replacement != null && replacement.isDeferred() && !notBefore.isAfter(now)
        ? withReplacement(replacement.deferred(false))
        : this;
  }

  /** Returns the terms with the {@linkplain ReplacementTerms#rank rank} of their replace key. */
  public MessageTerms ranked(long nextSequence) {
    return replacement == null ? this : withReplacement(replacement.ranked(nextSequence));
  }

  /**
   * Returns the terms as a queue stores them: with the limit of its debounce, and with its default
   * time to live.
   *
   * @param replaced the messages that this one replaces
   * @param ttlStart the default time to live does not begin earlier
   */
  public MessageTerms stored(
      QueuePolicy policy, List<QueueMessage> replaced, Instant sentAt, Instant ttlStart) {
    if (replacement == null && policy.defaultTtlSeconds() == null) {
      return this;
    }
    ReplacementTerms chain = replacement == null ? null : replacement.after(replaced, sentAt);
    Instant due = Objects.requireNonNullElse(notBefore, sentAt);
    if (ReplacementTerms.isActive(chain) && policy.maxReplaceDelaySeconds() != null) {
      due =
          Collections.min(
              List.of(due, chain.chainSince().plusSeconds(policy.maxReplaceDelaySeconds())));
    }
    due = Collections.max(List.of(due, sentAt));
    Instant end = expiresAt;
    if (end == null && policy.defaultTtlSeconds() != null) {
      Instant start = Collections.max(List.of(due, ttlStart));
      end = Times.atMostLast(start.plusSeconds(policy.defaultTtlSeconds()));
    }
    return new MessageTerms(
        messageId, digest, bytes, orderingKey, due, end, origin, keyIfNeeded, subqueue, chain);
  }

  /** Returns the terms with an expiry that keeps the default time to live of a queue away. */
  public MessageTerms withoutDefaultTtl(QueuePolicy policy) {
    return expiresAt != null || policy.defaultTtlSeconds() == null
        ? this
        : new MessageTerms(
            messageId,
            digest,
            bytes,
            orderingKey,
            notBefore,
            AbsoluteExpiry.LAST,
            origin,
            keyIfNeeded,
            subqueue,
            replacement);
  }

  public MessageTerms withReplacement(ReplacementTerms other) {
    return new MessageTerms(
        messageId,
        digest,
        bytes,
        orderingKey,
        notBefore,
        expiresAt,
        origin,
        keyIfNeeded,
        subqueue,
        other);
  }

  public MessageTerms withId(String id) {
    return new MessageTerms(
        id,
        digest,
        bytes,
        orderingKey,
        notBefore,
        expiresAt,
        origin,
        keyIfNeeded,
        subqueue,
        replacement);
  }

  private MessageTerms withKey(String key) {
    return new MessageTerms(
        messageId,
        digest,
        bytes,
        key,
        notBefore,
        expiresAt,
        origin,
        keyIfNeeded,
        subqueue,
        replacement);
  }
}
