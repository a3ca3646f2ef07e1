package io.restante.inbox;

import jakarta.ejb.Local;
import java.util.List;

/**
 * The dead messages of a scope: those that failed as often as their consumer allows. Bound at
 * {@link #JNDI_NAME}.
 *
 * <p>Every application on the server may call this bean. Over REST, the caller needs the capability
 * {@code inbox:operate}.
 *
 * <p>The methods join the transaction of the caller, if there is one. They block: if another
 * transaction holds one of the messages, a write waits for up to five seconds. They throw the same
 * errors as {@link Inbox}.
 */
@Local
public interface InboxDeadLetters {
  /** The JNDI name of the session bean. */
  String JNDI_NAME =
      "java:global/restante/restante-ejb/InboxDeadLettersBean!io.restante.inbox.InboxDeadLetters";

  /** The greatest number of ids in one call. */
  int MAX_IDS = 100;

  /**
   * Returns a page of dead messages, in the order in which they died, and then by id. Takes no
   * lock.
   */
  DeadLetterPage page(DeadLetterQuery query);

  /**
   * Opens dead messages again, as if they had never failed. Their records keep the last error until
   * the next one. This method causes no delivery: have the messages delivered again afterwards. It
   * can be repeated.
   *
   * @param ids up to {@link #MAX_IDS}
   * @return the ids of the messages that were dead
   */
  List<MessageId> retry(InboxScope scope, List<MessageId> ids);

  /**
   * Deletes the records of dead messages. If such a message is delivered again, it is new. This
   * method can be repeated.
   *
   * @param ids up to {@link #MAX_IDS}
   * @return the ids of the messages that were dead
   */
  List<MessageId> purge(InboxScope scope, List<MessageId> ids);
}
