package io.restante.inbox;

/**
 * The result of {@link Inbox#process}.
 *
 * @param <T> the type of the handler's result
 */
public sealed interface InboxOutcome<T> {
  /**
   * The handler has run in the transaction of the caller. Commit, then acknowledge the message.
   *
   * @param result the result of the handler, which may be null
   */
  record Processed<T>(T result) implements InboxOutcome<T> {}

  /**
   * The message was handled before, and the transaction was committed. Roll back and acknowledge
   * the message.
   */
  record AlreadyCompleted<T>() implements InboxOutcome<T> {}

  /**
   * Another transaction is handling the message. Roll back and have the message delivered again
   * later.
   */
  record InProgress<T>() implements InboxOutcome<T> {}

  /**
   * The message has failed too often and waits for an operator. Roll back, and keep the message as
   * a dead letter.
   */
  record Dead<T>() implements InboxOutcome<T> {}
}
