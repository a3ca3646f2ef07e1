package io.restante.inbox;

/**
 * The result of {@link Inbox#claim}. The caller may handle the message only if it is {@link
 * Claimed}.
 */
public sealed interface InboxClaim {
  /**
   * The current transaction has the message until it ends. Handle the message.
   *
   * @param attempt the number of this attempt: 1, and one more for each recorded failure
   */
  record Claimed(int attempt) implements InboxClaim {}

  /**
   * The message was handled, and the transaction was committed. Roll back and acknowledge the
   * message.
   */
  record AlreadyCompleted() implements InboxClaim {}

  /**
   * Another transaction is handling the message. Roll back and have the message delivered again
   * later.
   */
  record InProgress() implements InboxClaim {}

  /**
   * The message has failed too often and waits for an operator. Roll back, and keep the message as
   * a dead letter.
   */
  record Dead() implements InboxClaim {}
}
