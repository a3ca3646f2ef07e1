package io.restante.web.webhook;

import io.restante.delivery.webhook.WebhookDefinition;
import io.restante.delivery.webhook.WebhookUrl;

/**
 * A webhook to register.
 *
 * @param url the URL that Restante calls
 * @param delaySeconds how long an envelope must be pending before a call
 * @param wakeWhenNearlyFull whether any envelope wakes that nearly fills a mailbox or a share
 */
public record WebhookRequest(String url, Integer delaySeconds, Boolean wakeWhenNearlyFull) {
  WebhookDefinition toDefinition() {
    return new WebhookDefinition(
        WebhookUrl.parse(url),
        delaySeconds == null ? 0 : delaySeconds,
        !Boolean.FALSE.equals(wakeWhenNearlyFull));
  }
}
