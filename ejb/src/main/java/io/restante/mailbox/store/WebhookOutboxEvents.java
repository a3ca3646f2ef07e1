package io.restante.mailbox.store;

import io.restante.engine.outbox.OutboxEventType;
import io.restante.engine.outbox.OutboxIntent;
import java.time.Instant;

/**
 * Creates the outbox events for the webhook calls of a mailbox. An event names no envelope, so each
 * event can do the work of all others.
 *
 * <p>Events are merged only if they wait for the same reason, with the same delay and in the same
 * class. So a merge does not put off the call for new mail.
 *
 * @param isBroadcast whether the events are of the second class, which must not delay the first
 */
public record WebhookOutboxEvents(long mailboxId, int delaySeconds, boolean isBroadcast) {
  OutboxIntent afterSubmit(Instant now) {
    return intent(key(), now, now.plusSeconds(delaySeconds));
  }

  /** Returns the event that waits for an envelope which an earlier event has found too young. */
  public OutboxIntent waitingAgain(Instant now, Instant dueAt) {
    return intent(key() + ":again", now, dueAt);
  }

  /** Returns the coalesce key of an event of any class that waits for an unavailable receiver. */
  public String backoffKey() {
    return key() + ":backoff";
  }

  /** Earlier releases use the same key for a webhook without a delay. */
  private String key() {
    return "webhook:" + mailboxId + (delaySeconds == 0 ? "" : ":" + delaySeconds);
  }

  private OutboxIntent intent(String key, Instant now, Instant dueAt) {
    return new OutboxIntent(
        OutboxEventType.WEBHOOK,
        MailboxNames.SUBJECT_TYPE,
        mailboxId,
        isBroadcast ? OutboxIntent.BROADCAST : "{}",
        now,
        dueAt,
        isBroadcast ? key + ":broadcast" : key);
  }
}
