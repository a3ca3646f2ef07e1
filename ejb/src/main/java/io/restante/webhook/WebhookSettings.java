package io.restante.webhook;

import io.restante.config.LiveConfig;
import io.restante.config.SettingsReader;
import io.restante.time.Ticker;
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
