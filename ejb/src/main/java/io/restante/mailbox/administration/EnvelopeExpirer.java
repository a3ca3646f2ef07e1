package io.restante.mailbox.administration;

import io.restante.engine.command.CommandBus;
import io.restante.engine.consistency.ConsistencyCheck;
import io.restante.engine.consistency.CountStore;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.service.EnvelopeReader;
import io.restante.platform.database.BoundedSweep;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionException;
import org.jboss.logging.Logger;

/**
 * The task that removes expired envelopes, every five seconds on every node.
 *
 * <p>A batch removes up to 500 envelopes of one mailbox by a command, which locks the row of the
 * mailbox. A run has at most 20 batches for a mailbox. If two nodes handle the same mailbox, the
 * second one finds nothing left.
 *
 * <p>If the counters of a mailbox are too low for the removal, the mailbox is marked as
 * inconsistent. Otherwise each run would find it again, and a thousand such mailboxes would take
 * the place of all others.
 */
@ApplicationScoped
public class EnvelopeExpirer {
  private static final Logger LOG = Logger.getLogger(EnvelopeExpirer.class);
  private static final int MAX_MAILBOXES = 1_000;
  private static final int MAX_BATCHES = 20;

  @Inject private EnvelopeReader reader;
  @Inject private CommandBus commands;
  @Inject private ConsistencyCheck check;
  @Inject private CountStore<MailboxTotals> counters;

  void expire() {
    long expired = 0;
    for (long mailboxId : reader.mailboxesWithExpired(MAX_MAILBOXES)) {
      expired += BoundedSweep.run(limit -> expire(mailboxId, limit), MAX_BATCHES);
    }
    if (expired > 0) {
      LOG.debugf("Removed %d expired envelopes.", expired);
    }
  }

  private int expire(long mailboxId, int limit) {
    try {
      return commands
          .run(new ExpireCommand(mailboxId, limit))
          .toCompletableFuture()
          .join()
          .outcome();
    } catch (CompletionException failure) {
      LOG.debugf(
          "The next run removes the expired envelopes of the mailbox with id %d: %s",
          mailboxId, failure.getMessage());
      if (failure.getCause() instanceof RestanteException refusal
          && refusal.code() == ErrorCode.RECOVERY_REQUIRED) {
        check.confirm(counters, mailboxId);
      }
      return 0;
    }
  }
}
