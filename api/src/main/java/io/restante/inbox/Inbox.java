package io.restante.inbox;

import io.restante.error.RestanteException;
import jakarta.ejb.Local;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * The transactional inbox, with which an application on the same server handles each message once,
 * even if the broker delivers it more than once. Bound at {@link #JNDI_NAME}.
 *
 * <p>A consumer begins a transaction, claims the message, makes its changes and completes the
 * message. The changes and the record of the message are committed together, or neither is. The
 * record is in the datasource {@code java:jboss/datasources/RestanteDS}. If the changes are in
 * another datasource, call {@link #commitWith} first.
 *
 * <p>The consumer ends the transaction, and then acknowledges the message or has the broker deliver
 * it again:
 *
 * <table>
 *   <caption>What the consumer does</caption>
 *   <tr><th>result</th><th>transaction</th><th>message</th></tr>
 *   <tr><td>processed, or completed</td><td>commit</td><td>acknowledge</td></tr>
 *   <tr><td>already completed</td><td>roll back</td><td>acknowledge</td></tr>
 *   <tr><td>in progress</td><td>roll back</td><td>deliver again later</td></tr>
 *   <tr><td>dead</td><td>roll back</td><td>keep it as a dead letter</td></tr>
 *   <tr><td>the handler failed</td><td>roll back, then call {@link #fail}</td>
 *       <td>deliver again; if it is dead now, keep it as a dead letter</td></tr>
 *   <tr><td>the inbox failed</td><td>roll back, and do not call {@code fail}</td>
 *       <td>deliver again</td></tr>
 *   <tr><td>the commit failed</td><td>has ended; do not call {@code fail}</td>
 *       <td>deliver again</td></tr>
 * </table>
 *
 * <p>The inbox stores no payload, so the acknowledgement of a dead message would lose it. If a
 * claim finds the message dead in the delivery to a message-driven bean, the inbox marks the
 * transaction of the delivery for rollback.
 *
 * <p>If a commit fails, it may have taken place all the same: the next claim then returns {@link
 * InboxClaim.AlreadyCompleted}.
 *
 * <p>All methods block while the database runs one or two statements. They can throw a {@link
 * RestanteException}, which marks the transaction for rollback, with these codes:
 *
 * <ul>
 *   <li>{@code NOT_FOUND}: the domain of the scope does not exist.
 *   <li>{@code UNAVAILABLE}: the database does not respond, Restante is still starting, or the
 *       transaction has timed out.
 *   <li>{@code UNKNOWN_OUTCOME}: the database connection was lost during the commit.
 * </ul>
 *
 * <p>If a method requires a transaction and there is none, the container throws an {@code
 * EJBTransactionRequiredException}.
 */
@Local
public interface Inbox {
  /** The JNDI name of the session bean. */
  String JNDI_NAME = "java:global/restante/restante-ejb/InboxBean!io.restante.inbox.Inbox";

  /** The highest limit of attempts that a consumer can set. */
  int MAX_ATTEMPTS = 1_000;

  /**
   * Lets the commit of the application's own datasource complete the messages of the current
   * transaction, which must exist. Call this method before the first claim. The datasource needs
   * the table {@code restante_decision}, and no XA. Afterwards, {@link #find} reads only committed
   * data in this transaction.
   *
   * @param maxWait how long this call and the claims of the transaction together wait for a
   *     database, a missing table or another transaction with the same message. With zero, they
   *     fail or return {@link InboxClaim.InProgress} at once
   * @throws RestanteException UNSUPPORTED_CAPABILITY, with the remedy, if the datasource cannot
   *     store the decision
   */
  default void commitWith(DataSource datasource, Duration maxWait) {
    throw new UnsupportedOperationException("This implementation lacks commitWith.");
  }

  /**
   * Claims a message for the current transaction, which must exist. The caller may handle the
   * message only if the result is {@link InboxClaim.Claimed}.
   *
   * <p>Call {@link #complete} in the same transaction. If the transaction commits without it, the
   * message stays open, and the next claim succeeds again.
   *
   * <p>All results but {@code Claimed} have written nothing, so the transaction can still commit
   * its other changes, unless it would acknowledge a dead message. A claim waits for another
   * transaction only as {@link #commitWith} allows. It can be repeated in the same transaction,
   * with the same result.
   */
  InboxClaim claim(InboxScope scope, InboxMessage message);

  /**
   * Completes a message that the current transaction has claimed. After the commit, every claim of
   * the message returns {@link InboxClaim.AlreadyCompleted}. Call this method once for each claim.
   *
   * @throws NotClaimedException if this transaction has not claimed the message, or has already
   *     completed it
   */
  void complete(InboxScope scope, MessageId id);

  /**
   * Claims a message, calls the handler and completes the message, in the current transaction,
   * which must exist. If the claim does not succeed, the handler is not called. If the handler
   * marks the transaction for rollback, the message is not completed.
   *
   * <p>This method neither commits nor calls {@link #fail}. It can be repeated in another
   * transaction.
   *
   * @param handler called at most once, on this thread
   * @throws HandlerFailedException if the handler throws an exception, which is the cause
   */
  <T> InboxOutcome<T> process(InboxScope scope, InboxMessage message, InboxHandler<T> handler);

  /**
   * Records a failed attempt, in a transaction of its own. Call it after the consumer's transaction
   * has ended and before the message is delivered again, so that the next claim sees the failure.
   * Each call counts one attempt, unless an outage of a database has caused the failure.
   *
   * <p>When the attempts reach the setting {@code restante.inbox.max-attempts}, the message is
   * dead, and a reference to it is put on the queue {@code restante.dlq.inbox}.
   *
   * <p>If another transaction holds the message for five seconds, this method throws {@code
   * UNAVAILABLE} and records nothing.
   *
   * @param failure the reason. The inbox keeps the class names and messages of the exception and
   *     its causes, cut at 2 KiB. Operators can read them, so they must not contain secrets
   */
  InboxFailure fail(InboxScope scope, InboxMessage message, Throwable failure);

  /**
   * Records a failed attempt as {@link #fail(InboxScope, InboxMessage, Throwable)} does, with a
   * limit of the consumer's own.
   *
   * @param maxAttempts 1 to {@link #MAX_ATTEMPTS}: after this many failed attempts, the message is
   *     dead
   */
  InboxFailure fail(InboxScope scope, InboxMessage message, Throwable failure, int maxAttempts);

  /**
   * Returns the record of a message, if there is one. Reads committed data and the changes of the
   * current transaction, if there is one. Takes no lock.
   */
  Optional<InboxRecord> find(InboxScope scope, MessageId id);
}
