package io.restante.mailbox.service;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.Submission;
import io.restante.mailbox.store.Mailbox;
import java.util.Map;
import java.util.Set;

/** The limits of the queues behind the mailboxes of one transaction. It reads them at most once. */
final class ForwardLimits {
  private final ForwardedMailboxes forwards;
  private final Set<Long> mailboxIds;
  private Map<Long, Integer> limits;

  ForwardLimits(ForwardedMailboxes forwards, Set<Long> mailboxIds) {
    this.forwards = forwards;
    this.mailboxIds = mailboxIds;
  }

  /**
   * Requires that the queue of a mailbox's forward can take an envelope.
   *
   * @throws RestanteException ENVELOPE_TOO_LARGE if it cannot
   */
  void require(Mailbox mailbox, Submission submission) {
    if (!mailbox.isForwarded()) {
      return;
    }
    if (limits == null) {
      limits = forwards.payloadLimits(mailboxIds);
    }
    Integer limit = limits.get(mailbox.id());
    if (limit != null && !ForwardedContent.fits(submission, limit)) {
      throw new RestanteException(
          ErrorCode.ENVELOPE_TOO_LARGE,
          "The mailbox passes envelopes on as messages. With its headers, this one would be larger than their limit: %d bytes."
              .formatted(limit));
    }
  }
}
