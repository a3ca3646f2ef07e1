package io.restante.queue.store;

import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Locks the rows of leased messages for a transaction, in queues whose lock applications may
 * bypass. An application may mark such a message as acknowledged at any time, without the lock of
 * its queue. So the transaction locks and reads the row before it decides.
 */
public final class LeasedMessageLocks {
  private final MessageStore messages;
  private final MessageChangeSet changes;
  private final Set<MessageKey> busy = new HashSet<>();

  public LeasedMessageLocks(MessageStore messages, MessageChangeSet changes) {
    this.messages = messages;
    this.changes = changes;
  }

  /**
   * Locks messages by ascending key, and adds them to the changes.
   *
   * @param waiting if false, a message that another transaction has locked is {@linkplain #isBusy
   *     busy}
   */
  public void lock(Collection<MessageKey> keys, boolean waiting) {
    if (keys.isEmpty()) {
      return;
    }
    Set<MessageKey> absent = new HashSet<>(keys);
    busy.removeAll(absent);
    for (QueueMessage locked :
        messages.lock(absent.stream().sorted(MessageKey.LOCK_ORDER).toList(), waiting)) {
      changes.trackLocked(locked);
      absent.remove(locked.key());
    }
    messages.messages(absent).forEach(skipped -> busy.add(skipped.key()));
  }

  /** Returns true if another transaction has locked the message, so that it must not change. */
  public boolean isBusy(MessageKey key) {
    return busy.contains(key);
  }
}
