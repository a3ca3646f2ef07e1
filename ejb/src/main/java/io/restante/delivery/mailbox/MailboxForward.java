package io.restante.delivery.mailbox;

import io.restante.access.Caller;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.SequenceRange;
import io.restante.queue.QueueAddress;

/**
 * The forward of a mailbox as a batch has read it.
 *
 * @param pending the sequences of the envelopes that the batch may read
 */
record MailboxForward(
    long mailboxId,
    long revision,
    MailboxAddress mailbox,
    MailboxForwardState state,
    SequenceRange pending) {

  Caller runsAs() {
    return new Caller(state.runsAs());
  }

  QueueAddress queue() {
    return new QueueAddress(mailbox.domain(), state.queue());
  }
}
