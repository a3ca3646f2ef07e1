package io.restante.mailbox.service;

import java.util.Collection;
import java.util.Map;

/** What the commands need of the forwards of mailboxes. The layer of deliveries implements it. */
public interface ForwardedMailboxes {

  /**
   * Returns the {@code payloadLimitBytes} of the queue of each mailbox, if this queue exists. Reads
   * in the caller's transaction, without locks.
   */
  Map<Long, Integer> payloadLimits(Collection<Long> mailboxIds);

  /** Stores the senders of new messages in the caller's transaction, which has stored them. */
  void record(Collection<ForwardedMessage> forwarded);

  /** Starts the forward of a mailbox that has new envelopes. Does not block. */
  void wake(long mailboxId);
}
