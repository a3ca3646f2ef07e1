package io.restante.client.request;

import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;
import io.restante.mailbox.PendingEnvelope;
import java.util.function.Predicate;

/** Interprets the events of one mailbox stream with content. */
final class MailStreamReader {
  private final Predicate<PendingEnvelope> handler;
  private MailStreamEnd end = MailStreamEnd.DISCONNECTED;
  private boolean started;
  private boolean delivered;

  MailStreamReader(Predicate<PendingEnvelope> handler) {
    this.handler = handler;
  }

  /** Returns false after the last event. */
  boolean accept(String name, JsonObject data) {
    started = true;
    return switch (name) {
      case "message" -> acceptEnvelope(data);
      case "end" -> acceptEnd(data);
      case "mail" ->
          throw RestanteClientException.of(
              JsonObject.of("code", "VALIDATION_FAILED")
                  .with("detail", "The node cannot stream envelopes. Upgrade it, or pull."));
      default -> true;
    };
  }

  MailStreamEnd end() {
    return end;
  }

  boolean hasStarted() {
    return started;
  }

  boolean hasDelivered() {
    return delivered;
  }

  private boolean acceptEnvelope(JsonObject data) {
    delivered = true;
    boolean wantsMore = handler.test(ItemJson.envelope(data));
    if (!wantsMore) {
      end = MailStreamEnd.STOPPED;
    }
    return wantsMore;
  }

  private boolean acceptEnd(JsonObject data) {
    String reason = data.text("reason");
    if ("REPLACED".equals(reason)) {
      end = MailStreamEnd.REPLACED;
    } else if (data.has("problem") && !"UNAUTHENTICATED".equals(reason)) {
      throw RestanteClientException.of(data.object("problem"));
    }
    return false;
  }
}
