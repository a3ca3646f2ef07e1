package io.restante.inbox;

/** The result of {@link Inbox#fail}. */
public sealed interface InboxFailure {
  /**
   * The failure is recorded, unless it was an outage. Have the message delivered again.
   *
   * @param attempts the number of recorded failures
   */
  record Retry(int attempts) implements InboxFailure {}

  /**
   * The message is dead, since this failure or an earlier one. Keep it as a dead letter.
   *
   * @param attempts the number of recorded failures
   */
  record NowDead(int attempts) implements InboxFailure {}

  /** Another delivery has completed the message. Nothing is recorded. Acknowledge the message. */
  record Ignored() implements InboxFailure {}
}
