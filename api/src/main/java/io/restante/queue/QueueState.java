package io.restante.queue;

import io.restante.access.Protection;
import java.time.Instant;

/**
 * The policy, the state and the counters of a queue.
 *
 * @param address the address
 * @param policy the policy
 * @param paused whether an administrator has paused the queue, so that it delivers no messages
 * @param inconsistent whether the counters do not match the messages. The queue accepts no changes
 *     until an administrator has repaired it
 * @param counters the counters
 * @param createdAt the time at which the queue was created
 * @param backlog the messages that wait
 * @param protection the protected fields and headers
 * @param expiredMessages the number of messages that have expired so far, also the parked ones
 */
public record QueueState(
    QueueAddress address,
    QueuePolicy policy,
    boolean paused,
    boolean inconsistent,
    QueueCounters counters,
    Instant createdAt,
    QueueBacklog backlog,
    Protection protection,
    long expiredMessages) {
  /** Returns this state with the age of the oldest ready message. */
  public QueueState withOldestSeconds(Long seconds) {
    return new QueueState(
        address,
        policy,
        paused,
        inconsistent,
        counters,
        createdAt,
        new QueueBacklog(
            backlog.readyMessages(),
            backlog.scheduledMessages(),
            seconds,
            backlog.pendingDeadLetterMessages()),
        protection,
        expiredMessages);
  }
}
