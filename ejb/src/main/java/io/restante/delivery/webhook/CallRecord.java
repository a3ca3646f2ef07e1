package io.restante.delivery.webhook;

import io.restante.delivery.webhook.WebhookStore.ServedMailbox;
import io.restante.engine.outbox.AttemptResult;

/**
 * The end of an event's turn, as {@link WebhookDelivery#store} writes it.
 *
 * @param called the mailbox and its webhook before the call, or null if the webhook has no result
 * @param error the code of the failure, or null
 */
record CallRecord(AttemptResult attempt, ServedMailbox called, String error) {
  static CallRecord withoutCall(AttemptResult attempt) {
    return new CallRecord(attempt, null, null);
  }

  /** Returns true if the envelopes that the call has seen need no further one. */
  boolean hasWoken() {
    return called != null && error == null && called.webhook().delaySeconds() > 0;
  }
}
