package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.mailbox.MailboxAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A caller that watches a mailbox for new mail. Only one thread at a time may use this. */
public final class MailWatch {
  private final MailWatchService watches;
  private final Caller caller;
  private final MailboxAddress address;
  private final long mailboxId;

  /** The next sequence of the mailbox at the last notification, or 0 to notify in any case. */
  private long seen;

  MailWatch(
      MailWatchService watches, Caller caller, MailboxAddress address, long mailboxId, long seen) {
    this.watches = watches;
    this.caller = caller;
    this.address = address;
    this.mailboxId = mailboxId;
    this.seen = seen;
  }

  Caller caller() {
    return caller;
  }

  MailboxAddress address() {
    return address;
  }

  /**
   * Waits for new mail or the next heartbeat. Mail that was in the mailbox when the watch began
   * counts as new.
   *
   * @return true if there may be new mail, and false for a heartbeat. Fails with NOT_FOUND or
   *     FORBIDDEN if the mailbox was deleted, or if the caller may no longer receive from it
   */
  public CompletionStage<Boolean> next() {
    return poll(System.nanoTime() + watches.heartbeat().toNanos());
  }

  private CompletionStage<Boolean> poll(long deadline) {
    ArrivalNotifier.Waiter waiter = watches.listen(mailboxId);
    Duration left = Duration.ofNanos(deadline - System.nanoTime());
    try {
      watches.require(this);
      boolean hasNewMail = readSequence();
      if (hasNewMail || left.isNegative() || left.isZero()) {
        waiter.leave();
        return CompletableFuture.completedStage(hasNewMail);
      }
    } catch (RuntimeException failure) {
      waiter.leave();
      throw failure;
    }
    return waiter.await(seen, left).thenComposeAsync(nothing -> poll(deadline), watches.executor());
  }

  /** Returns true if the sequence has changed since the last call. */
  private boolean readSequence() {
    long next = watches.nextSequence(mailboxId);
    boolean hasChanged = next != seen;
    seen = next;
    return hasChanged;
  }
}
