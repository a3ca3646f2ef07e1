package io.restante.delivery.webhook;

import io.restante.engine.notification.StreamLimits;
import io.restante.platform.http.AllowedOrigins;
import io.restante.platform.http.McpSettings;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import org.jboss.logging.Logger;

/**
 * Reads the settings at the start, so that a mistake in them stops the deployment. Registers the
 * meters of webhooks.
 */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class WebhookStart {
  private static final Logger LOG = Logger.getLogger("io.restante.webhook.WebhookStart");

  @Inject private WebhookSettings settings;
  @Inject private StreamLimits streams;
  @Inject private AllowedOrigins origins;
  @Inject private McpSettings mcp;
  @Inject private WebhookSender sender;

  @PostConstruct
  void read() {
    sender.registerMeters();
    LOG.infof(
        "Allowing %s; %s; %s; %s.", settings.get(), streams.config(), origins.get(), mcp.get());
  }
}
