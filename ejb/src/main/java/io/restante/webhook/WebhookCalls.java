package io.restante.webhook;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.time.Clock;
import java.util.concurrent.TimeUnit;

/** Calls webhooks. A call waits for the name service and the receiver, without any lock. */
@ApplicationScoped
class WebhookCalls {
  @Resource private ManagedScheduledExecutorService timers;
  @Inject private Clock clock;

  private WebhookGuard guard;
  private WebhookClient client;

  /** For the container. */
  protected WebhookCalls() {}

  @Inject
  WebhookCalls(WebhookSettings settings) {
    guard = new WebhookGuard(() -> settings.get().hosts(), InetAddress::getAllByName);
    client =
        new WebhookClient(
            (task, delay) -> timers.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS));
  }

  /**
   * Requires that the URL may be called now.
   *
   * @throws RestanteException WEBHOOK_REFUSED if the host or one of its addresses is not allowed
   */
  void requireAllowed(WebhookUrl url) {
    try {
      guard.resolve(url);
    } catch (WebhookRefusedException e) {
      throw new RestanteException(
          ErrorCode.WEBHOOK_REFUSED,
          e.code().equals(WebhookRefusedException.HOST)
              ? "The host of url is not allowed. Ask an administrator to add it to"
                  + " restante.webhook.allowed-hosts."
              : "The host of url has no address, or a private one that is not in"
                  + " restante.webhook.allowed-hosts.");
    }
  }

  /** Calls a webhook once, because its mailbox may have new mail. */
  WebhookOutcome call(WebhookTarget target, String mailbox, long eventId) {
    try {
      long now = clock.instant().getEpochSecond();
      return client.post(target, guard.resolve(target.url()), mailbox, now, eventId);
    } catch (WebhookRefusedException e) {
      return WebhookOutcome.unreachable(e.code());
    }
  }

  @PreDestroy
  void close() {
    client.close();
  }
}
