package io.restante.queue;

/**
 * The messages of a queue that wait.
 *
 * @param readyMessages the number of messages that wait for a consumer. Null until the queue is
 *     counted after an upgrade or a restore
 * @param scheduledMessages the number of messages that wait for a time. Null in the same case
 * @param oldestSeconds for how long the oldest ready message has been ready. Null if there is none,
 *     and in lists and results of changes
 */
public record QueueBacklog(Long readyMessages, Long scheduledMessages, Long oldestSeconds) {

  /** The backlog of a queue that is not counted. */
  public static final QueueBacklog UNKNOWN = new QueueBacklog(null, null, null);
}
