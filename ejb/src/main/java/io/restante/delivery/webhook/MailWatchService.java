package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.StreamLimits;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.EnvelopeReader;
import io.restante.mailbox.service.EnvelopeService;
import io.restante.platform.config.DedicatedExecutor;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/**
 * Opens a {@link MailWatch} for each event stream that waits for new mail. A watch has no thread
 * and no connection to the database while it waits.
 */
@ApplicationScoped
public class MailWatchService {
  @Inject private StreamLimits limits;
  @Inject private EnvelopeService envelopes;
  @Inject private EnvelopeReader reader;
  @Inject private ArrivalNotifier arrivals;

  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  /**
   * Begins to watch a mailbox.
   *
   * @throws RestanteException NOT_FOUND or FORBIDDEN if the caller may not receive from the mailbox
   */
  public MailWatch open(Caller caller, MailboxAddress address) {
    long mailboxId = envelopes.requireReceiver(caller, address);
    long next = nextSequence(mailboxId);
    boolean empty = reader.count(mailboxId, null) == 0;
    return new MailWatch(this, caller, address, mailboxId, empty ? next : 0);
  }

  /** Returns the time between two heartbeats. */
  Duration heartbeat() {
    return limits.config().heartbeat();
  }

  /** Requires that the mailbox exists, and that the caller may still receive from it. */
  void require(MailWatch watch) {
    envelopes.requireReceiver(watch.caller(), watch.address());
  }

  /**
   * @throws io.restante.error.NotFoundException if the mailbox was deleted
   */
  long nextSequence(long mailboxId) {
    return reader.nextSequence(mailboxId);
  }

  ArrivalNotifier.Waiter listen(long mailboxId) {
    return arrivals.listen(ResourceKind.MAILBOX.resource(mailboxId));
  }

  ManagedExecutorService executor() {
    return executor;
  }
}
