package io.restante.client.session;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.http.Transport;
import io.restante.client.request.MailboxRequests;
import io.restante.client.request.PrincipalRequests;
import io.restante.client.session.store.StoreState;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import java.time.Duration;
import java.util.List;

/**
 * The requests of a client. Each makes one attempt, because its callers retry. Otherwise the full
 * mailbox of one peer would hold the send lock for the whole timeout.
 */
final class Relay {
  private static final Duration LONG_POLL = Duration.ofSeconds(20);

  private final PrincipalRequests principals;
  private final MailboxRequests mailboxes;
  private final String domain;
  private final StoreState state;
  private volatile MailboxAddress ownMailbox;

  Relay(Transport transport, String domain, StoreState state) {
    this.principals = new PrincipalRequests(transport.withoutRetries());
    this.mailboxes = new MailboxRequests(transport.withoutRetries());
    this.domain = domain;
    this.state = state;
  }

  void submit(String peer, String messageId, byte[] ciphertext) {
    mailboxes.submit(
        Submission.of(new MailboxAddress(domain, peer), messageId, ciphertext)
            .acknowledgedTo(ownMailbox().mailbox()));
  }

  /** Waits for envelopes after a sequence. */
  EnvelopePage pull(long after) {
    return mailboxes.pull(new PullQuery(ownMailbox(), after, PullQuery.MAX_LIMIT, null), LONG_POLL);
  }

  List<AcknowledgeResult> acknowledge(List<EnvelopeIdentity> envelopes) {
    return mailboxes.acknowledge(ownMailbox(), envelopes);
  }

  /** Returns false if the route is refused, as by a proxy. */
  boolean tryAcknowledgeSilently(List<EnvelopeIdentity> envelopes) {
    try {
      mailboxes.acknowledgeSilently(ownMailbox(), envelopes);
      return true;
    } catch (RequestRejectedException refusal) {
      ListenerCalls.warn("Older copies of undecided messages stay in the mailbox", refusal);
      return false;
    }
  }

  /** Asks the server at the first use, so that a client can start without a network. */
  private MailboxAddress ownMailbox() {
    if (ownMailbox == null) {
      MailboxAddress mailbox = new MailboxAddress(domain, principals.whoami().text("principalId"));
      state.requireOwner(mailbox);
      ownMailbox = mailbox;
    }
    return ownMailbox;
  }
}
