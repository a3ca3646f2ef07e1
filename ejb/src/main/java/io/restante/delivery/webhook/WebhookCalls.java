package io.restante.delivery.webhook;

import io.restante.error.RestanteException;
import io.restante.platform.config.DedicatedExecutor;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.time.Clock;
import java.util.concurrent.TimeUnit;

/** Calls webhooks. A call waits for the name service and the receiver, without any lock. */
@ApplicationScoped
class WebhookCalls {
  @Inject @DedicatedExecutor private ManagedScheduledExecutorService timers;

  private Clock clock;
  private WebhookGuard guard;
  private WebhookClient client;

  /** For the container. */
  protected WebhookCalls() {}

  @Inject
  WebhookCalls(WebhookSettings settings, Clock clock) {
    this.clock = clock;
    guard = new WebhookGuard(() -> settings.get().hosts(), InetAddress::getAllByName);
    client =
        new WebhookClient(
            (task, delay) -> timers.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS), clock);
  }

  /**
   * Requires that the URL may be called now.
   *
   * @throws RestanteException WEBHOOK_REFUSED if the host or one of its addresses is not allowed
   */
  void requireAllowed(WebhookUrl url) {
    guard.requireAllowed(url, WebhookConfig.HOSTS);
  }

  /** Calls a webhook once, because its mailbox may have new mail. */
  WebhookOutcome call(WebhookTarget target, String body, long eventId) {
    try {
      long now = clock.instant().getEpochSecond();
      return client.post(target, guard.resolve(target.url()), body, now, eventId);
    } catch (WebhookRefusedException e) {
      return WebhookOutcome.unreachable(e.code());
    }
  }

  @PreDestroy
  void close() {
    client.close();
  }
}
