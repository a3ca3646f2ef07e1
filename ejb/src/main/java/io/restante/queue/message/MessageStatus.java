package io.restante.queue.message;

import io.restante.queue.MessageState;
import java.time.Instant;

/**
 * The part of a {@link QueueMessage} that changes. It is immutable: each change returns a new
 * status.
 *
 * @param version rises by one with each transition
 * @param fence the number of the last lease, or 0 if there was none
 * @param holder the principal that had the last lease, {@link #NO_HOLDER} or {@link #EXPIRY}
 * @param time the end of the lease if the message is leased. When it becomes ready if it is
 *     scheduled. Otherwise, when it got its state
 * @param place the place among the ready messages, or among the dead letters
 * @param keyPlace the place among the messages with the same ordering key. Null without a key, and
 *     {@link #OUTSIDE_GROUP} until a delayed message joins its group
 * @param reason why the last attempt failed, or null
 * @param forwardFence the number of the first lease in this generation under which a forward may
 *     have delivered the message, or null
 */
public record MessageStatus(
    MessageState state,
    long version,
    int generation,
    int attempts,
    long fence,
    String holder,
    Instant time,
    long place,
    Long keyPlace,
    String reason,
    Long forwardFence) {
  static final String NO_HOLDER = "00000000-0000-0000-0000-000000000000";

  /** The holder of a message that its expiry has parked. A consumer could give the same reason. */
  public static final String EXPIRY = "00000000-0000-0000-0000-000000000001";

  /** The place in its key of a delayed message in a queue with {@code messageGroups}. */
  public static final long OUTSIDE_GROUP = 0;

  /** Returns the status of a new message. */
  static MessageStatus first(MessageState state, Instant time, long place, Long keyPlace) {
    return new MessageStatus(state, 1, 1, 0, 0, NO_HOLDER, time, place, keyPlace, null, null);
  }

  /** Returns the next version, with another state. */
  MessageStatus become(MessageState next, Instant when) {
    return new MessageStatus(
        next,
        version + 1,
        generation,
        attempts,
        fence,
        holder,
        when,
        place,
        keyPlace,
        reason,
        forwardFence);
  }

  MessageStatus leased(String consumer, long leaseFence, Instant until) {
    return new MessageStatus(
        MessageState.LEASED,
        version + 1,
        generation,
        attempts + 1,
        leaseFence,
        consumer,
        until,
        place,
        keyPlace,
        reason,
        forwardFence);
  }

  /** Returns the status of a message that is sent again, without attempts. */
  MessageStatus redriven(MessageState next, Instant when, long newPlace) {
    return new MessageStatus(
        next,
        version + 1,
        generation + 1,
        0,
        fence,
        holder,
        when,
        newPlace,
        keyPlace == null ? null : (Long) newPlace,
        null,
        null);
  }

  /** Returns the same version, in another generation. */
  MessageStatus inGeneration(int number) {
    return new MessageStatus(
        state,
        version,
        number,
        attempts,
        fence,
        holder,
        time,
        place,
        keyPlace,
        reason,
        forwardFence);
  }

  /** Returns the same version, with another fence and end of its lease. */
  MessageStatus withLease(long leaseFence, Instant until) {
    return new MessageStatus(
        state,
        version,
        generation,
        attempts,
        leaseFence,
        holder,
        until,
        place,
        keyPlace,
        reason,
        forwardFence);
  }

  MessageStatus withAttempts(int number) {
    return new MessageStatus(
        state,
        version,
        generation,
        number,
        fence,
        holder,
        time,
        place,
        keyPlace,
        reason,
        forwardFence);
  }

  /** Returns the same version, as a message that waits until a time. */
  MessageStatus scheduledAt(Instant when) {
    return at(MessageState.SCHEDULED, when);
  }

  /** Returns the same version with another state and time. */
  MessageStatus at(MessageState other, Instant when) {
    return new MessageStatus(
        other,
        version,
        generation,
        attempts,
        fence,
        holder,
        when,
        place,
        keyPlace,
        reason,
        forwardFence);
  }

  MessageStatus withPlace(long newPlace) {
    return new MessageStatus(
        state,
        version,
        generation,
        attempts,
        fence,
        holder,
        time,
        newPlace,
        keyPlace,
        reason,
        forwardFence);
  }

  MessageStatus withKeyPlace(long newPlace) {
    return new MessageStatus(
        state,
        version,
        generation,
        attempts,
        fence,
        holder,
        time,
        place,
        newPlace,
        reason,
        forwardFence);
  }

  MessageStatus withReason(String why) {
    return new MessageStatus(
        state,
        version,
        generation,
        attempts,
        fence,
        holder,
        time,
        place,
        keyPlace,
        why,
        forwardFence);
  }

  MessageStatus withForwardFence(Long first) {
    return new MessageStatus(
        state, version, generation, attempts, fence, holder, time, place, keyPlace, reason, first);
  }

  MessageStatus withHolder(String shown) {
    return new MessageStatus(
        state,
        version,
        generation,
        attempts,
        fence,
        shown,
        time,
        place,
        keyPlace,
        reason,
        forwardFence);
  }
}
