package io.restante.client.request;

import io.restante.client.json.JsonObject;
import java.time.Duration;

/** The settings of a webhook for a mailbox or a domain. It is immutable. */
public final class Webhook {
  private final String url;
  private final Duration delay;

  /** Null for the default of the server. */
  private final Boolean wakeWhenNearlyFull;

  private Webhook(String url, Duration delay, Boolean wakeWhenNearlyFull) {
    this.url = url;
    this.delay = delay;
    this.wakeWhenNearlyFull = wakeWhenNearlyFull;
  }

  /** Returns a webhook that is called at once. */
  public static Webhook of(String url) {
    return new Webhook(url, Duration.ZERO, null);
  }

  /**
   * Returns a webhook that is called only if an envelope is still pending after a delay.
   *
   * @param wanted whole seconds, up to 300. With zero, the webhook is called at once
   */
  public Webhook withDelay(Duration wanted) {
    if (wanted.toNanosPart() != 0) {
      throw new IllegalArgumentException("The delay of a webhook must be whole seconds.");
    }
    return new Webhook(url, wanted, wakeWhenNearlyFull);
  }

  /**
   * Returns a webhook that is also called for an envelope that does not wake, if the envelope
   * nearly fills its mailbox or the share of its sender. This is the default.
   */
  public Webhook withWakeWhenNearlyFull() {
    return new Webhook(url, delay, true);
  }

  /** Returns a webhook that lets envelopes which do not wake fill a mailbox without a call. */
  public Webhook withoutWakeWhenNearlyFull() {
    return new Webhook(url, delay, false);
  }

  JsonObject toJson() {
    return JsonObject.of("url", url)
        .with("delaySeconds", delay.isZero() ? null : delay.toSeconds())
        .with("wakeWhenNearlyFull", wakeWhenNearlyFull);
  }
}
