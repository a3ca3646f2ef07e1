package io.restante.delivery.webhook;

import io.restante.platform.config.SettingsReader;

/**
 * The settings of webhooks.
 *
 * @param hosts the hosts that webhooks may call; {@code restante.webhook.allowed-hosts}
 */
record WebhookConfig(AllowedHosts hosts) {
  static final String HOSTS = "restante.webhook.allowed-hosts";

  static WebhookConfig read(SettingsReader settings) {
    return new WebhookConfig(AllowedHosts.read(settings, HOSTS));
  }

  @Override
  public String toString() {
    return "webhooks to " + hosts;
  }
}
