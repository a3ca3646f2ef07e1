package io.restante.delivery.webhook;

import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Reads the settings of webhooks, which may change while the node runs. */
@ApplicationScoped
class WebhookSettings {
  private LiveConfig<WebhookConfig> config;

  /** For the container. */
  protected WebhookSettings() {}

  @Inject
  WebhookSettings(SettingsReader settings, Ticker ticker) {
    config = new LiveConfig<>(() -> WebhookConfig.read(settings), ticker::nanos);
  }

  WebhookConfig get() {
    return config.get();
  }
}
