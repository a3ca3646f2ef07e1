package io.restante.queue;

/**
 * The messages of a queue that wait.
 *
 * @param readyMessages the number of messages that wait for a consumer. Null until the queue is
 *     counted after an upgrade or a restore
 * @param scheduledMessages the number of messages that wait for a time. Null in the same case
 * @param oldestSeconds for how long the oldest ready message has been ready. Null if there is none,
 *     and in lists and results of changes
 * @param pendingDeadLetterMessages the number of failed messages that wait for room among the dead
 *     letters. Null if there is none, or if the queue is not counted
 */
public record QueueBacklog(
    Long readyMessages,
    Long scheduledMessages,
    Long oldestSeconds,
    Long pendingDeadLetterMessages) {

  /** The backlog of a queue that is not counted. */
  public static final QueueBacklog UNKNOWN = new QueueBacklog(null, null, null, null);
}
