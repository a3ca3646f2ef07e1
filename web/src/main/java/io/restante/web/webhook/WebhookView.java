package io.restante.web.webhook;

import io.restante.delivery.webhook.WebhookDefinition;
import io.restante.delivery.webhook.WebhookService.RegisteredWebhook;
import io.restante.delivery.webhook.WebhookState;
import io.restante.platform.precondition.TaggedSettings;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A registered webhook and the results of its calls, without its secret. */
@Schema(name = "WebhookInfo")
public record WebhookView(
    String url,
    Integer delaySeconds,
    Boolean wakeWhenNearlyFull,
    Instant createdAt,
    Instant succeededAt,
    Instant failedAt,
    Instant failingSince,
    String lastError,
    String etag)
    implements TaggedSettings {
  static WebhookView of(WebhookState state) {
    return new WebhookView(
        state.url(),
        unlessZero(state.delaySeconds()),
        unlessFalse(state.wakeWhenNearlyFull()),
        state.createdAt(),
        state.succeededAt(),
        state.failedAt(),
        state.failingSince(),
        state.lastError(),
        state.etag());
  }

  private static Integer unlessZero(int seconds) {
    return seconds == 0 ? null : seconds;
  }

  private static Boolean unlessFalse(boolean flag) {
    return flag ? true : null;
  }

  /**
   * A webhook that was just registered.
   *
   * @param secret the key that signs the calls. Only this response shows it
   */
  @Schema(name = "RegisteredWebhook")
  public record Registered(
      String url,
      Integer delaySeconds,
      Boolean wakeWhenNearlyFull,
      String secret,
      Instant createdAt,
      String etag) {
    static Registered of(RegisteredWebhook webhook) {
      WebhookDefinition definition = webhook.definition();
      return new Registered(
          definition.url().text(),
          unlessZero(definition.delaySeconds()),
          unlessFalse(definition.wakeWhenNearlyFull()),
          webhook.secret(),
          webhook.createdAt(),
          webhook.etag());
    }
  }
}
