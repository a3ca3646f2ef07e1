package io.restante.queue.message;

import io.restante.queue.QueueCounters;
import io.restante.queue.QueuePolicy;
import java.time.Instant;

/**
 * The reason why a message cannot be leased.
 *
 * @param until when the reason ends, if it ends by itself
 * @param head the id of the first message with the same ordering key
 * @param limit the field of the policy whose limit is reached, or null
 */
public record LeaseObstacle(Obstacle why, Instant until, String head, String limit) {
  /** The kinds of reasons. */
  public enum Obstacle {
    /** The message is delayed, until {@code until}. */
    NOT_BEFORE,
    /** A consumer has leased the message, until {@code until}. */
    LEASED,
    /** An earlier message with the same ordering key is not finished: {@code head}. */
    BEHIND_HEAD,
    /** The queue has leased as much as it may: {@code limit}. */
    OVER_LIMIT,
    /** The queue is paused. */
    PAUSED,
    /** The counters of the queue are inconsistent, so it waits for a repair. */
    INCONSISTENT,
    /** The message has expired. It is removed or parked soon. */
    OVERDUE,
    /**
     * The message has no attempts left. If it waits for room to be parked, {@code limit} says which
     * limit is reached.
     */
    PARKED,
    /** The message is finished. */
    FINISHED
  }

  public static LeaseObstacle of(Obstacle why) {
    return new LeaseObstacle(why, null, null, null);
  }

  /**
   * Returns the reason for a limit of the queue.
   *
   * @param until null if the time is not known
   */
  public static LeaseObstacle overLimit(String limit, Instant until) {
    return new LeaseObstacle(Obstacle.OVER_LIMIT, until, null, limit);
  }

  public static LeaseObstacle behind(String messageId) {
    return new LeaseObstacle(Obstacle.BEHIND_HEAD, null, messageId, null);
  }

  /**
   * Returns why a message cannot be leased, by its state and the limits of its queue. Returns null
   * if there is no reason.
   */
  public static LeaseObstacle find(
      QueueMessage message, QueuePolicy policy, QueueCounters counters) {
    return switch (message.shown().state()) {
      case SCHEDULED -> until(Obstacle.NOT_BEFORE, message.status().time());
      case LEASED -> until(Obstacle.LEASED, message.status().time());
      case DEAD_LETTERED -> of(Obstacle.PARKED);
      case PENDING_DEAD_LETTER ->
          over(Obstacle.PARKED, limitOfDeadLetters(message, policy, counters));
      case READY -> {
        String limit = limitOfLeases(message, policy, counters);
        yield limit == null ? null : over(Obstacle.OVER_LIMIT, limit);
      }
      default -> of(Obstacle.FINISHED);
    };
  }

  private static LeaseObstacle until(Obstacle why, Instant instant) {
    return new LeaseObstacle(why, instant, null, null);
  }

  private static LeaseObstacle over(Obstacle why, String limit) {
    return new LeaseObstacle(why, null, null, limit);
  }

  /** Returns the field of the policy that prevents a lease, or null. */
  private static String limitOfLeases(
      QueueMessage message, QueuePolicy policy, QueueCounters counters) {
    if (counters.inFlightMessages() >= policy.maxInFlightMessages()) {
      return "maxInFlightMessages";
    }
    return message.bytes() > policy.maxInFlightBytes() - counters.inFlightBytes()
        ? "maxInFlightBytes"
        : null;
  }

  /**
   * Returns the field of the policy that prevents parking, or null. A queue without limits for dead
   * letters has those of all messages.
   */
  private static String limitOfDeadLetters(
      QueueMessage message, QueuePolicy policy, QueueCounters counters) {
    if (counters.deadLetterMessages() >= policy.deadLetterMessages()) {
      return policy.maxDeadLetterMessages() == null ? "maxStoredMessages" : "maxDeadLetterMessages";
    }
    if (message.bytes() > policy.deadLetterBytes() - counters.deadLetterBytes()) {
      return policy.maxDeadLetterBytes() == null ? "maxStoredBytes" : "maxDeadLetterBytes";
    }
    return null;
  }
}
