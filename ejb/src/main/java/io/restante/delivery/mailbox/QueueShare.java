package io.restante.delivery.mailbox;

import io.restante.engine.resource.MessageVolume;

/**
 * The room that one sender of a mailbox may take in the queue of its forward. Without this limit, a
 * sender whose messages fail would fill the queue, and stop the envelopes of all others.
 *
 * @param limit once the unfinished messages of a sender reach it, its envelopes wait
 * @param storedByAll the unfinished messages of the whole queue
 */
record QueueShare(long mailboxId, long queueId, MessageVolume limit, MessageVolume storedByAll) {

  /**
   * Returns the limit for a quota of the queue: the sender's share, but at most half of the quota.
   * Without a share, it is a tenth. The limit always allows one message.
   *
   * @param share the setting of the mailbox, or null
   */
  static long limit(long quota, Long share) {
    return Math.max(1, share == null ? quota / 10 : Math.min(share, quota / 2));
  }

  boolean isReachedBy(MessageVolume taken) {
    return taken.messages() >= limit.messages() || taken.bytes() >= limit.bytes();
  }

  boolean isHalfFree(MessageVolume taken) {
    return !isReachedBy(taken.plus(taken));
  }
}
