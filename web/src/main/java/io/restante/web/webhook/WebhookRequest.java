package io.restante.web.webhook;

import io.restante.delivery.webhook.WebhookDefinition;
import io.restante.delivery.webhook.WebhookUrl;

/**
 * A webhook to register.
 *
 * @param url the URL that Restante calls
 * @param delaySeconds how long an envelope must be pending before a call
 */
public record WebhookRequest(String url, Integer delaySeconds) {
  WebhookDefinition toDefinition() {
    return new WebhookDefinition(WebhookUrl.parse(url), delaySeconds == null ? 0 : delaySeconds);
  }
}
