package io.restante.mailbox.administration;

import io.restante.mailbox.MailboxState;
import java.time.Instant;

/**
 * A mailbox in a list.
 *
 * @param fullPercent how much of its quotas the mailbox uses, by the quota that is used more. It is
 *     above 100 if the quota was lowered
 * @param webhook null if the mailbox has none
 * @param nearLimit the name of a quota or share that is reached or nearly reached, or null
 * @param enrolled whether it is the mailbox of an enrolled device
 * @param erasingSince when the erasure of that device began, or null
 */
public record ListedMailbox(
    MailboxState state,
    long fullPercent,
    Webhook webhook,
    String nearLimit,
    boolean enrolled,
    Instant erasingSince) {
  /** The result of the last calls of a webhook. */
  public enum Webhook {
    OK,
    FAILING
  }
}
