package io.restante.delivery.webhook;

import io.restante.error.ValidationFailedException;

/**
 * A webhook to register.
 *
 * @param delaySeconds how long an envelope must be pending before a call. 0 calls at once
 * @param wakeWhenNearlyFull whether any envelope wakes that brings a mailbox or a share near its
 *     quota
 */
public record WebhookDefinition(WebhookUrl url, int delaySeconds, boolean wakeWhenNearlyFull) {
  /** Half of the age at which monitoring reports an outbox event as late. */
  private static final int MAX_DELAY_SECONDS = 300;

  public WebhookDefinition {
    if (delaySeconds < 0 || delaySeconds > MAX_DELAY_SECONDS) {
      throw new ValidationFailedException("delaySeconds", "must be 0 to " + MAX_DELAY_SECONDS);
    }
  }
}
