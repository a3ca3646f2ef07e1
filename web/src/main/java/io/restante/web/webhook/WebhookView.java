package io.restante.web.webhook;

import io.restante.delivery.webhook.WebhookService.RegisteredWebhook;
import io.restante.delivery.webhook.WebhookState;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A registered webhook and the results of its calls, without its secret. */
@Schema(name = "WebhookInfo")
public record WebhookView(
    String url,
    Integer delaySeconds,
    Instant createdAt,
    Instant succeededAt,
    Instant failedAt,
    Instant failingSince,
    String lastError) {
  static WebhookView of(WebhookState state) {
    return new WebhookView(
        state.url(),
        unlessZero(state.delaySeconds()),
        state.createdAt(),
        state.succeededAt(),
        state.failedAt(),
        state.failingSince(),
        state.lastError());
  }

  private static Integer unlessZero(int seconds) {
    return seconds == 0 ? null : seconds;
  }

  /**
   * A webhook that was just registered.
   *
   * @param secret the key that signs the calls. Only this response shows it
   */
  @Schema(name = "RegisteredWebhook")
  public record Registered(String url, Integer delaySeconds, String secret, Instant createdAt) {
    static Registered of(RegisteredWebhook webhook) {
      return new Registered(
          webhook.url(), unlessZero(webhook.delaySeconds()), webhook.secret(), webhook.createdAt());
    }
  }
}
