package io.restante.mailbox;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import jakarta.ejb.Local;
import java.util.List;
import java.util.Optional;

/**
 * The mailboxes of Restante, for applications on the same server. Bound at {@code
 * java:global/restante/restante-ejb/MailboxesBean!io.restante.mailbox.Mailboxes}.
 *
 * <p>Senders submit envelopes to the mailbox of a recipient. The recipient reads them with {@link
 * #pull}, and finalizes each one when it has processed it: {@link #acknowledge} commits it, {@link
 * #discard} discards it. The first decision is final.
 *
 * <ul>
 *   <li><b>Transactions.</b> Each call joins the JTA transaction of the caller. Its changes are
 *       durable when this transaction commits. Without a transaction, the call has one of its own.
 *   <li><b>Locks.</b> A write locks the mailbox until the transaction ends, and other writes wait
 *       for that. Keep such transactions short. If a transaction writes to several mailboxes, begin
 *       with the one that was created first.
 *   <li><b>Blocking.</b> All calls block. None waits for new envelopes.
 *   <li><b>Retries.</b> All calls but {@link #drain} can be repeated.
 *   <li><b>Grants.</b> The caller needs the same capabilities as over REST: {@code mailbox:submit}
 *       to submit, {@code mailbox:inspect} for {@link #status} and {@link #listPending}, and {@code
 *       mailbox:receive} for all other calls. {@code mailbox:inspect} also allows {@link #count}.
 * </ul>
 *
 * <p>A refused call throws a {@link RestanteException}, which marks the transaction for rollback.
 * Every method can throw these codes:
 *
 * <ul>
 *   <li>{@code VALIDATION_FAILED}: an argument is malformed or out of bounds.
 *   <li>{@code NOT_FOUND}: the mailbox does not exist, or the caller has no grant on it.
 *   <li>{@code FORBIDDEN}: the caller has a grant on the mailbox, but lacks the capability.
 *   <li>{@code RATE_LIMITED}: the caller was refused too often for lack of a grant.
 *   <li>{@code UNAVAILABLE}: the database does not respond, or did not accept the change. Repeat
 *       the whole transaction.
 *   <li>{@code RECOVERY_REQUIRED}, only of writes: an administrator must repair the mailbox.
 *   <li>{@code UNKNOWN_OUTCOME}, only of writes without a transaction of the caller: the database
 *       connection was lost during the commit. Repeat the call.
 * </ul>
 */
@Local
public interface Mailboxes {
  /**
   * Submits an envelope, whose sender is the caller. If the caller has submitted the same message
   * id with the same body before, nothing is stored, and the receipt says that it is a duplicate.
   *
   * @throws RestanteException {@code MESSAGE_ID_CONFLICT} if the caller has used the message id for
   *     another body; {@code MAILBOX_FULL}; {@code ENVELOPE_TOO_LARGE}; {@code
   *     UNSUPPORTED_CAPABILITY} if the submission asks for an acknowledgement and the mailbox sends
   *     none
   */
  SubmitReceipt submit(Caller caller, Submission submission);

  /**
   * Returns a page of pending envelopes, in the order of their sequences. Changes nothing.
   *
   * @throws RestanteException {@code STORAGE_DAMAGED} if a body of the page cannot be decrypted.
   *     The message ends with the sequences of these envelopes
   */
  EnvelopePage pull(Caller caller, PullQuery query);

  /**
   * Returns the number of pending envelopes.
   *
   * @param sender counts the envelopes of this principal; null counts all
   */
  long count(Caller caller, MailboxAddress mailbox, String sender);

  /**
   * Returns what became of an envelope. Changes nothing. A caller with {@code mailbox:submit} and
   * without {@code mailbox:inspect} finds only its own envelopes, and only those that it submitted
   * while the mailbox had {@link Acknowledgements#OUTCOME}.
   *
   * @param sender the id of the principal that submitted the envelope; null for the caller
   * @return nothing if the mailbox or the envelope never existed, if the envelope has expired
   *     without {@link Submission#reportTo}, if its record is deleted, or if it is hidden from this
   *     sender
   */
  default Optional<EnvelopeStatus> status(
      Caller caller, MailboxAddress mailbox, String messageId, String sender) {
    throw new UnsupportedOperationException("This implementation does not look up envelopes.");
  }

  /**
   * Returns a page of the pending envelopes in those mailboxes of a domain on which the caller has
   * {@code mailbox:inspect}. Changes nothing.
   *
   * @throws RestanteException {@code NOT_FOUND} if the domain does not exist, or the caller has no
   *     grant in it; {@code CURSOR_INVALID}; {@code CURSOR_EXPIRED}
   */
  default PendingListPage listPending(Caller caller, PendingListQuery query) {
    throw new UnsupportedOperationException("This implementation does not list envelopes.");
  }

  /**
   * Commits envelopes that the recipient has processed. Their bodies are deleted, and they are not
   * delivered again.
   *
   * @param identities 1 to 100 envelopes. An envelope may occur more than once
   * @return one result for each identity, in the same order
   */
  List<AcknowledgeResult> acknowledge(
      Caller caller, MailboxAddress mailbox, List<EnvelopeIdentity> identities);

  /**
   * Discards an envelope that the recipient will never process. Its body is deleted, and it is not
   * delivered again.
   *
   * @throws io.restante.error.NotFoundException if the envelope never arrived, has expired, or was
   *     finalized so long ago that its record is deleted. Nothing is recorded then
   * @throws RestanteException {@code STORAGE_DAMAGED} if the body cannot be decrypted
   */
  DiscardReceipt discard(
      Caller caller, MailboxAddress mailbox, EnvelopeIdentity identity, DiscardReason reason);

  /**
   * Returns the oldest envelopes and commits them, in one transaction. No envelope is returned by
   * two drains. If the result is lost, its envelopes are lost, because a repeated call returns the
   * next ones.
   *
   * @param limit the greatest number of envelopes, 1 to 100
   * @return the envelopes. There are fewer than the limit if their bodies reach 6 MiB
   * @throws RestanteException {@code STORAGE_DAMAGED} if one of the bodies cannot be decrypted. No
   *     envelope is committed then
   */
  List<PendingEnvelope> drain(Caller caller, MailboxAddress mailbox, int limit);
}
