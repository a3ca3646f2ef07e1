package io.restante.queue.commit;

import io.restante.engine.resource.MessageVolume;
import io.restante.queue.QueuePolicy;

/**
 * The policy, gate version and usage of a queue, read without a lock. A node uses it for up to a
 * second to decide whether writes may bypass the lock of the queue.
 *
 * @param isUsable false if each write must take the lock, because the counters are inconsistent
 * @param gateVersion null if the queue has no gate
 * @param used the stored messages, with those in the intake
 */
record QueueStateSnapshot(
    boolean isUsable,
    Long gateVersion,
    String incarnation,
    QueuePolicy policy,
    MessageVolume used) {
  /** The share of each quota above which a send takes the lock, so that a full queue refuses it. */
  private static final double MAX_QUOTA_SHARE = 0.9;

  boolean hasRoom(MessageVolume more) {
    return used.messages() + more.messages() <= MAX_QUOTA_SHARE * policy.maxStoredMessages()
        && used.bytes() + more.bytes() <= MAX_QUOTA_SHARE * policy.maxStoredBytes();
  }
}
