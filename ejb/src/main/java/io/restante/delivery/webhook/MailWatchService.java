package io.restante.delivery.webhook;

import io.restante.access.Caller;
import io.restante.engine.notification.LongPollRunner;
import io.restante.engine.notification.StreamLimits;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.EnvelopeCommands;
import io.restante.mailbox.service.EnvelopeReader;
import io.restante.mailbox.service.EnvelopeService;
import io.restante.mailbox.service.SequenceRange;
import io.restante.mailbox.service.SharedPulls;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Opens a {@link Watch} for each event stream that waits for new mail. A watch has no thread and no
 * connection to the database while it waits.
 */
@ApplicationScoped
public class MailWatchService {
  @Inject private StreamLimits limits;
  @Inject private EnvelopeService envelopes;
  @Inject private EnvelopeCommands commands;
  @Inject private EnvelopeReader reader;
  @Inject private SharedPulls pulls;
  @Inject private LongPollRunner polls;

  /**
   * Begins to watch a mailbox.
   *
   * @throws RestanteException NOT_FOUND or FORBIDDEN if the caller may not receive from the mailbox
   */
  public Watch open(Caller caller, MailboxAddress address) {
    long mailboxId = envelopes.requireReceiver(caller, address);
    SequenceRange range = reader.range(mailboxId);
    boolean empty = range.first() == range.end() || reader.count(mailboxId, null) == 0;
    return new Watch(caller, address, mailboxId, empty ? range.end() : 0);
  }

  /** A caller that watches a mailbox for new mail. It has one wait at a time. */
  public final class Watch implements LongPollRunner.Poll<Boolean> {
    private final Caller caller;
    private final MailboxAddress address;
    private final long mailboxId;

    /** The next sequence of the mailbox at the last notification, or 0 to notify in any case. */
    private long seen;

    private Watch(Caller caller, MailboxAddress address, long mailboxId, long seen) {
      this.caller = caller;
      this.address = address;
      this.mailboxId = mailboxId;
      this.seen = seen;
    }

    /**
     * Waits for new mail. Mail that was in the mailbox when the watch began counts as new.
     *
     * @return false if the wait has ended without mail. Fails with NOT_FOUND or FORBIDDEN if the
     *     mailbox was deleted, or if the caller may no longer receive from it
     */
    public CompletionStage<Boolean> next(WaitingClient client) {
      return polls.watch(this, limits.config().heartbeat(), client);
    }

    @Override
    public Optional<Caller> caller() {
      return Optional.of(caller);
    }

    @Override
    public ResourceId resource() {
      envelopes.requireReceiver(caller, address);
      return ResourceKind.MAILBOX.resource(mailboxId);
    }

    @Override
    public void check() {
      commands.checkReceiver(caller, address);
    }

    @Override
    public CompletionStage<LongPollRunner.Attempt<Boolean>> read(ResourceId mailbox) {
      return pulls
          .nextSequence(mailboxId)
          .thenApply(
              next -> {
                boolean hasNewMail = next != seen;
                seen = next;
                return new LongPollRunner.Attempt<>(hasNewMail, hasNewMail, next);
              });
    }
  }
}
