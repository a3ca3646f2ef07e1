package io.restante.queue.message;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.engine.body.AmqpBodies;
import io.restante.engine.body.MessageBody;
import io.restante.engine.failure.FailureKey;
import io.restante.engine.prepared.LeasePin;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.queue.MessageOrigin;
import io.restante.queue.MessageState;
import io.restante.queue.OnExpiry;
import io.restante.queue.ParkedHead;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryJitter;
import io.restante.queue.Subqueue;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * A message of a queue, without its body. It is immutable: each transition returns the changed
 * message, and updates the counters of the queue.
 *
 * <p>Transitions run under the lock of the {@link QueueCounterRow}. Each raises the state version
 * by one. A transition that is refused changes nothing. Deadlines are inclusive: a message is due
 * at its deadline.
 *
 * @param contentHash a keyed hash, by which a repeated message is recognized
 * @param hops how often the message was forwarded on its way to this queue
 * @param finishedBy the digest of the atomic command that acknowledged the message. Otherwise empty
 *     or zeros
 * @param markedAt when an application has acknowledged the lease, as the row has it; or null
 * @param replacement null if the message has no replace key. A redrive drops the key
 */
public record QueueMessage(
    MessageKey key,
    String messageId,
    byte[] contentHash,
    int bytes,
    Instant enqueuedAt,
    String orderingKey,
    Instant expiresAt,
    int hops,
    MessageStatus status,
    byte[] finishedBy,
    Subqueue subqueue,
    Instant markedAt,
    ReplacementTerms replacement) {
  /**
   * Leases end at full tenths of a second, so that one timer is enough for those that begin at
   * about the same time.
   */
  private static final long LEASE_STEP_MILLIS = 100;

  private static final String EXPIRED = "EXPIRED";

  public QueueMessage {
    // The row keeps the key, so that no transition has to write its columns.
    replacement = status.generation() == 1 ? replacement : null;
  }

  /** Returns a new message, and counts it. The caller has checked its terms and its room. */
  public static QueueMessage takeIn(
      MessageTerms terms, QueuePolicy policy, QueueCounterRow counters, Instant sentAt) {
    counters.store(terms.bytes());
    long sequence = counters.takeSequence();
    counters.starts().retain(sequence, sentAt);
    return of(new MessageKey(counters.queueId(), sequence), terms, sentAt)
        .outsideGroupIfDelayed(policy);
  }

  /** Returns a message as it is sent, without counting it. */
  public static QueueMessage of(MessageKey key, MessageTerms terms, Instant now) {
    long sequence = key.sequence();
    boolean waits = terms.notBefore() != null && terms.notBefore().isAfter(now);
    return new QueueMessage(
        key,
        terms.messageId(),
        terms.digest().toBytes(),
        terms.bytes(),
        now,
        terms.orderingKey(),
        terms.expiresAt(),
        terms.origin() == null ? 0 : terms.origin().hops(),
        MessageStatus.first(
            waits ? MessageState.SCHEDULED : MessageState.READY,
            waits ? terms.notBefore() : now,
            sequence,
            terms.orderingKey() == null ? null : sequence),
        new byte[0],
        terms.subqueue(),
        null,
        terms.replacement());
  }

  /** Returns the place among all messages that were ever sent to the queue. It never changes. */
  public long sequence() {
    return key.sequence();
  }

  public MessageState state() {
    return status.state();
  }

  public MessageVersion version() {
    return new MessageVersion(status.version(), status.generation());
  }

  public int generation() {
    return status.generation();
  }

  public int attempts() {
    return status.attempts();
  }

  /** Returns the number of the last lease. It is higher than that of every earlier lease. */
  public long fence() {
    return status.fence();
  }

  /** Returns the place among the ready messages, or among the dead letters. */
  public long place() {
    return status.place();
  }

  /** Returns the place among the messages with the same ordering key. Null without a key. */
  public Long keyPlace() {
    return status.keyPlace();
  }

  /**
   * Returns the reason of the last failure: from the consumer, or a code of Restante. Null if there
   * is none.
   */
  public String reason() {
    return status.reason();
  }

  /** Returns true if an application has acknowledged the message, and no batch has finished it. */
  public boolean isMarked() {
    return markedAt != null && state() == MessageState.LEASED;
  }

  /** Returns the leased message with a mark that is committed. */
  public QueueMessage withMark(Instant time) {
    return with(status, finishedBy, time);
  }

  /** Returns the message as readers see it: a marked one is acknowledged. */
  public QueueMessage shown() {
    return isMarked() ? with(status.become(MessageState.ACKED, markedAt)) : this;
  }

  /** Finishes a marked message, also after the end of its lease. */
  public QueueMessage finishMarked(QueueCounterRow counters) {
    require(isMarked(), "The message is not marked.");
    counters.endLease(bytes);
    return finish(MessageState.ACKED, counters, markedAt);
  }

  /** Returns true if a prepared commit acknowledges the message. */
  public boolean isPinned() {
    return state() == MessageState.LEASED && status.time().equals(LeasePin.END);
  }

  /** Turns a valid lease into a {@link LeasePin}. */
  public QueueMessage pin(QueueCounterRow counters) {
    return with(
        status
            .become(MessageState.LEASED, LeasePin.END)
            .withLease(counters.takeFence(), LeasePin.END));
  }

  /** Returns a pinned message with a lease that can be settled now. This is no transition. */
  public QueueMessage unpinned(Instant now) {
    return with(status.withLease(fence(), now.plusSeconds(1)));
  }

  /** Returns when the message was finished. It must be finished. */
  public Instant finishedAt() {
    return status.time();
  }

  /** Returns the message with a later time, if it was finished before. This is no transition. */
  public QueueMessage finishedNotBefore(Instant time) {
    return state().isTerminal() && finishedAt().isBefore(time)
        ? with(status.at(state(), time))
        : this;
  }

  /** Returns true if the message is ready or scheduled. */
  public boolean isWaiting() {
    return state() == MessageState.READY || state() == MessageState.SCHEDULED;
  }

  public boolean isReplaceable() {
    return ReplacementTerms.isActive(replacement) && isWaiting();
  }

  /** Returns true if the message is a last value that waits for its delivery time. */
  public boolean isDeferredValue() {
    return replacement != null
        && replacement.isDeferred()
        && state() == MessageState.SCHEDULED
        && status.version() == 1;
  }

  /** Returns the message with another expiry and replace key. This is no transition. */
  public QueueMessage withTerms(Instant expiry, ReplacementTerms other) {
    return new QueueMessage(
        key,
        messageId,
        contentHash,
        bytes,
        enqueuedAt,
        orderingKey,
        expiry,
        hops,
        status,
        finishedBy,
        subqueue,
        markedAt,
        other);
  }

  /** Returns true if the message is parked because it has expired. */
  public boolean isParkedByExpiry() {
    return state().isParked()
        && EXPIRED.equals(reason())
        && status.holder().equals(MessageStatus.EXPIRY);
  }

  /**
   * Returns the content for a consumer. AMQP clients would drop a redriven message by its old
   * expiry.
   */
  public MessageBody delivered(MessageBody stored) {
    return generation() > 1 && expiresAt == null ? AmqpBodies.withoutExpiry(stored) : stored;
  }

  public boolean isExpired(Instant now) {
    return expiresAt != null && !expiresAt.isAfter(now);
  }

  /**
   * Returns the origin for a copy in another queue. A restore does not change it.
   *
   * @param createdAt when the queue was created. It tells the queues of different installations
   *     apart
   */
  public MessageOrigin originIn(Instant createdAt) {
    String name = key.queueId() + " " + createdAt.toEpochMilli() + " " + sequence();
    return new MessageOrigin(UuidCreator.getNameBasedSha1(name).toString(), hops + 1);
  }

  /** Returns true if the message joins its ordering key only at the end of its delivery delay. */
  public boolean isOutsideGroup() {
    return state() == MessageState.SCHEDULED
        && orderingKey != null
        && keyPlace() == MessageStatus.OUTSIDE_GROUP;
  }

  /** Returns true if later messages with the same ordering key must wait. */
  public boolean blocksKey(QueuePolicy policy) {
    return orderingKey != null
        && !isOutsideGroup()
        && !state().isTerminal()
        && !isParkedByExpiry()
        && (!state().isParked() || policy.parkedHead() == ParkedHead.BLOCK);
  }

  /** Returns when the next transition is due, or null if there is none. */
  public Instant dueAt() {
    return switch (state()) {
      case READY -> expiresAt;
      case SCHEDULED ->
          expiresAt != null && expiresAt.isBefore(status.time()) ? expiresAt : status.time();
      case LEASED -> isPinned() ? null : status.time();
      default -> null;
    };
  }

  /** Returns true if a transition is due: see {@link #applyDueTransition}. */
  public boolean isDue(Instant now) {
    Instant due = dueAt();
    return due != null && !due.isAfter(now);
  }

  /**
   * Applies the due transition: the message becomes ready, or it expires, or its lease expires. A
   * lease that expires counts as a failed attempt. If the policy has jitter, the delay is drawn
   * here, once. A marked message is finished instead.
   */
  public QueueMessage applyDueTransition(
      QueuePolicy policy, QueueCounterRow counters, RandomGenerator random, Instant now) {
    if (!isDue(now)) {
      return this;
    }
    if (state() == MessageState.LEASED) {
      return isMarked()
          ? finishMarked(counters)
          : expireLease(policy, counters, random, now, isExpired(now));
    }
    return isExpired(now) ? expire(policy, counters, now) : ready(counters, now);
  }

  /**
   * Ends a lease or a delay that is over, as {@link #applyDueTransition} does, but never expires.
   */
  public QueueMessage endLeaseOrDelay(
      QueuePolicy policy, QueueCounterRow counters, RandomGenerator random, Instant now) {
    if (state() == MessageState.LEASED && isDue(now)) {
      return isMarked()
          ? finishMarked(counters)
          : expireLease(policy, counters, random, now, false);
    }
    return state() == MessageState.SCHEDULED && !status.time().isAfter(now)
        ? ready(counters, now)
        : this;
  }

  /** Leases the message, which must be ready and not expired. */
  public QueueMessage lease(String holder, Duration length, QueueCounterRow counters, Instant now) {
    require(state() == MessageState.READY && !isExpired(now), "The message is not ready.");
    counters.lease(bytes);
    return with(status.leased(holder, counters.takeFence(), endOfLease(length, now)));
  }

  /** Returns the message with the holder that readers see. This is no transition. */
  public QueueMessage withHolder(String shown) {
    return with(status.withHolder(shown));
  }

  /** Marks the lease as that of a forward. From now on, a target may have the message. */
  public QueueMessage forwarded() {
    return status.forwardFence() == null ? with(status.withForwardFence(fence())) : this;
  }

  /**
   * Removes the mark of a forward if the last lease has set it. The mark of an earlier lease stays.
   */
  public QueueMessage undelivered() {
    return Objects.equals(status.forwardFence(), fence())
        ? with(status.withForwardFence(null))
        : this;
  }

  /** Parks a message whose body is damaged, so that the queue can deliver the others. */
  public QueueMessage parkDamaged(QueuePolicy policy, QueueCounterRow counters, Instant now) {
    require(state() == MessageState.READY, "The message is not ready.");
    return with(status.withReason(ErrorCode.STORAGE_DAMAGED.name())).park(policy, counters, now);
  }

  /**
   * Finishes the message, even if it has expired since it was leased.
   *
   * @throws RestanteException STALE_LEASE or LEASE_EXPIRED, as in all methods with a fence
   */
  public QueueMessage ack(long fence, QueueCounterRow counters, Instant now) {
    requireLeased(fence, now);
    counters.endLease(bytes);
    return finish(MessageState.ACKED, counters, now);
  }

  public QueueMessage withFinishedBy(byte[] digest) {
    return with(status, digest, markedAt);
  }

  /**
   * Ends a failed attempt. The message is retried later, or parked if this was the last attempt.
   */
  public QueueMessage nack(
      long fence,
      String reason,
      QueuePolicy policy,
      QueueCounterRow counters,
      RandomGenerator random,
      Instant now) {
    requireLeased(fence, now);
    counters.endLease(bytes);
    QueueMessage failed = with(status.withReason(reason));
    return attempts() >= policy.maxAttempts()
        ? failed.park(policy, counters, now)
        : failed.retryLater(policy, random, now);
  }

  /** Replaces the time of the retry after a nack. */
  public QueueMessage retryAt(Instant time) {
    return with(status.scheduledAt(time));
  }

  /** Returns the last failure of the message, which must be parked. */
  public FailureKey failure() {
    return new FailureKey(key.queueId(), sequence(), fence());
  }

  /** Ends a failed attempt, and parks the message even if it has attempts left. */
  public QueueMessage nackFinal(
      long fence, String reason, QueuePolicy policy, QueueCounterRow counters, Instant now) {
    requireLeased(fence, now);
    counters.endLease(bytes);
    return with(status.withReason(reason)).park(policy, counters, now);
  }

  /** Sets the end of the lease to {@code length} from now. The token stays valid. */
  public QueueMessage renew(long fence, Duration length, Instant now) {
    requireLeased(fence, now);
    return with(status.become(MessageState.LEASED, endOfLease(length, now)));
  }

  /**
   * Returns the message to its old place. The attempt does not count. If this is the place that the
   * message got when it was sent, it also keeps its age.
   */
  public QueueMessage release(long fence, QueueCounterRow counters, Instant now) {
    requireLeased(fence, now);
    counters.endLease(bytes);
    Instant since = place() == sequence() ? enqueuedAt : now;
    return with(status.withAttempts(attempts() - 1).become(MessageState.READY, since));
  }

  /**
   * Ends an attempt that does not count. The message waits, and then gets a new place behind the
   * others. It stays the head of its ordering key.
   *
   * @param reason null keeps the reason of an earlier attempt
   */
  public QueueMessage postpone(
      long fence, String reason, Duration delay, QueueCounterRow counters, Instant now) {
    requireLeased(fence, now);
    counters.endLease(bytes);
    return with(
        (reason == null ? status : status.withReason(reason))
            .withAttempts(attempts() - 1)
            .become(MessageState.SCHEDULED, now.plusMillis(delay.toMillis())));
  }

  /**
   * Parks a message that has waited for room.
   *
   * @throws RestanteException REVISION_CONFLICT; CONFLICT if the message does not wait for room or
   *     has expired; RESOURCE_EXHAUSTED if there is still no room
   */
  public QueueMessage parkPending(
      MessageVersion expected, QueuePolicy policy, QueueCounterRow counters, Instant now) {
    requireVersion(expected);
    require(state() == MessageState.PENDING_DEAD_LETTER, "The message does not wait to be parked.");
    require(!isExpired(now), "The message has expired. You can only cancel it.");
    if (!counters.hasRoomToPark(bytes, policy)) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED, "The queue has no room for more dead letters.");
    }
    return park(policy, counters, now);
  }

  /**
   * Returns a parked message to the end of the queue, with a new generation.
   *
   * @param notBefore null for at once
   * @throws RestanteException REVISION_CONFLICT; CONFLICT if the message is not parked or has
   *     expired
   */
  public QueueMessage redrive(
      MessageVersion expected,
      Instant notBefore,
      QueuePolicy policy,
      QueueCounterRow counters,
      Instant now) {
    requireRedrivable(expected, now);
    if (expiresAt != null && notBefore != null && !expiresAt.isAfter(notBefore)) {
      throw new ValidationFailedException("notBefore", "must be before the message expires");
    }
    unpark(counters);
    boolean waits = notBefore != null && notBefore.isAfter(now);
    return with(status.redriven(
            waits ? MessageState.SCHEDULED : MessageState.READY,
            waits ? notBefore : now,
            counters.takeSequence()))
        .outsideGroupIfDelayed(policy);
  }

  /** Requires that the message is parked, has not expired, and has a version. */
  public void requireRedrivable(MessageVersion expected, Instant now) {
    requireVersion(expected);
    require(
        state().isParked(),
        hops > 0 && isWaiting()
            ? "The message is not parked. If a route has moved it here, redrive it with toSource."
            : "The message is not parked.");
    require(!isExpired(now), "The message has expired. You can only cancel it.");
  }

  /** Requires that the message has a version, and is neither leased nor finished. */
  public void requireMovable(MessageVersion expected) {
    requireVersion(expected);
    require(
        isWaiting() || state().isParked(), "The message is " + state() + ", so it cannot move.");
  }

  /** Cancels a waiting message, because a newer one has its replace key. */
  public QueueMessage replaced(QueueCounterRow counters, Instant now) {
    require(isReplaceable(), "The message does not wait.");
    return with(status.withReason("REPLACED")).finish(MessageState.CANCELLED, counters, now);
  }

  /** Cancels a parked or waiting message, of which another queue has got a copy. */
  public QueueMessage moved(QueueCounterRow counters, Instant now) {
    unpark(counters);
    return with(status.withReason("MOVED")).finish(MessageState.CANCELLED, counters, now);
  }

  /**
   * Cancels the message.
   *
   * @throws RestanteException REVISION_CONFLICT; CONFLICT if the message is already finished
   */
  public QueueMessage cancel(MessageVersion expected, QueueCounterRow counters, Instant now) {
    requireVersion(expected);
    require(!state().isTerminal(), "The message is already finished: " + state() + ".");
    require(
        !isPinned(),
        "The transaction of an application is acknowledging the message. If this lasts, see GET /admin/commits.");
    if (state() == MessageState.LEASED) {
      counters.endLease(bytes);
    }
    unpark(counters);
    return finish(MessageState.CANCELLED, counters, now);
  }

  /**
   * Requires that a lease is valid.
   *
   * @throws RestanteException STALE_LEASE if the message has another lease or none; LEASE_EXPIRED
   *     if the lease is over
   */
  public void requireLeased(long fence, Instant now) {
    if (state() != MessageState.LEASED || fence() != fence || isMarked() || isPinned()) {
      throw new RestanteException(
          ErrorCode.STALE_LEASE, "The lease is stale: the message has a new lease, or none.");
    }
    if (!status.time().isAfter(now)) {
      throw new RestanteException(
          ErrorCode.LEASE_EXPIRED, "The lease has expired. Receive the message again.");
    }
  }

  public MessageDetails details(LeaseObstacle obstacle) {
    return details(obstacle, null);
  }

  public MessageDetails details(LeaseObstacle obstacle, String detail) {
    return MessageDetails.of(shown(), obstacle, detail);
  }

  private void requireVersion(MessageVersion expected) {
    if (expected.stateVersion() <= 0 || expected.generation() <= 0) {
      throw new ValidationFailedException(
          expected.stateVersion() <= 0 ? "expectedStateVersion" : "expectedGeneration",
          "must be above 0");
    }
    if (!version().equals(expected)) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The message has changed. It is %s now, at stateVersion %d of generation %d."
              .formatted(state(), status.version(), status.generation()));
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new RestanteException(ErrorCode.CONFLICT, otherwise);
    }
  }

  private QueueMessage expire(QueuePolicy policy, QueueCounterRow counters, Instant now) {
    counters.countExpired();
    if (policy.onExpiry() != OnExpiry.PARK) {
      return finish(MessageState.EXPIRED, counters, now);
    }
    MessageStatus expired = status.withReason(EXPIRED).withHolder(MessageStatus.EXPIRY);
    return with(expired).withTerms(null, replacement).park(policy, counters, now);
  }

  private QueueMessage expireLease(
      QueuePolicy policy,
      QueueCounterRow counters,
      RandomGenerator random,
      Instant now,
      boolean expires) {
    counters.endLease(bytes);
    QueueMessage failed = with(status.withReason(ErrorCode.LEASE_EXPIRED.name()));
    if (attempts() >= policy.maxAttempts()) {
      return failed.park(policy, counters, now);
    }
    if (expires) {
      return failed.expire(policy, counters, now);
    }
    return policy.retryJitter() == RetryJitter.NONE && policy.retryBaseMillis() > 0
        ? failed.ready(counters, now)
        : failed.retryLater(policy, random, now);
  }

  /** Without a delay, the message keeps its place, as JMS demands after a rollback. */
  private QueueMessage retryLater(QueuePolicy policy, RandomGenerator random, Instant now) {
    if (policy.retryBaseMillis() == 0) {
      return with(status.become(MessageState.READY, now));
    }
    return with(
        status.become(
            MessageState.SCHEDULED, now.plus(policy.retry().randomDelay(attempts(), random))));
  }

  private QueueMessage park(QueuePolicy policy, QueueCounterRow counters, Instant now) {
    if (!counters.hasRoomToPark(bytes, policy)) {
      // The place tells a redrive job whether its dry run has counted the message.
      return with(
          status.become(MessageState.PENDING_DEAD_LETTER, now).withPlace(counters.takeSequence()));
    }
    counters.park(bytes);
    return with(status.become(MessageState.DEAD_LETTERED, now).withPlace(counters.takeSequence()));
  }

  private void unpark(QueueCounterRow counters) {
    if (state() == MessageState.DEAD_LETTERED) {
      counters.unpark(bytes);
    }
  }

  private QueueMessage ready(QueueCounterRow counters, Instant now) {
    MessageStatus ready = status.become(MessageState.READY, now).withPlace(counters.takeSequence());
    return with(isOutsideGroup() ? ready.withKeyPlace(ready.place()) : ready);
  }

  /** Applies only to a new generation, because a retry keeps its place in its group. */
  private QueueMessage outsideGroupIfDelayed(QueuePolicy policy) {
    return policy.messageGroups() != null
            && orderingKey != null
            && state() == MessageState.SCHEDULED
        ? with(status.withKeyPlace(MessageStatus.OUTSIDE_GROUP))
        : this;
  }

  private QueueMessage finish(MessageState end, QueueCounterRow counters, Instant now) {
    counters.remove(bytes);
    return with(status.become(end, now));
  }

  /** Returns this new message as the next generation of a message in another queue. */
  public QueueMessage redrivenFrom(QueueMessage original) {
    return with(status.inGeneration(original.generation() + 1));
  }

  private QueueMessage with(MessageStatus next) {
    return with(next, finishedBy, markedAt);
  }

  private QueueMessage with(MessageStatus next, byte[] digest, Instant mark) {
    return new QueueMessage(
        key,
        messageId,
        contentHash,
        bytes,
        enqueuedAt,
        orderingKey,
        expiresAt,
        hops,
        next,
        digest,
        subqueue,
        mark,
        replacement);
  }

  private static Instant endOfLease(Duration length, Instant now) {
    long end = now.plus(length).toEpochMilli();
    long steps = (end + LEASE_STEP_MILLIS - 1) / LEASE_STEP_MILLIS;
    return Instant.ofEpochMilli(steps * LEASE_STEP_MILLIS);
  }
}
