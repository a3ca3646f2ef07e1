package io.restante.delivery.webhook;

import io.restante.platform.config.SettingsReader;

/**
 * The settings of webhooks.
 *
 * @param hosts the hosts that webhooks may call; {@code restante.webhook.allowed-hosts}
 * @param callsPerHost the calls of this node at the same time to one host and port; {@code
 *     restante.webhook.calls-per-host}
 */
record WebhookConfig(AllowedHosts hosts, int callsPerHost) {
  static final String HOSTS = "restante.webhook.allowed-hosts";

  /** Half of the connections of the HTTP client, so that other hosts get some. */
  static final int MAX_CALLS_PER_HOST = 128;

  static WebhookConfig read(SettingsReader settings) {
    long callsPerHost =
        settings.number(
            "restante.webhook.calls-per-host",
            WebhookLanes.HOST_CONCURRENCY,
            1,
            MAX_CALLS_PER_HOST);
    return new WebhookConfig(AllowedHosts.read(settings, HOSTS), (int) callsPerHost);
  }

  @Override
  public String toString() {
    return "webhooks to " + hosts + ", with " + callsPerHost + " calls at a time to each";
  }
}
