package io.restante.delivery.webhook;

import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.OutboxConsumer;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Passes events to {@link WebhookSender}, which calls the webhook later and then marks the event.
 * So no session of the broker waits for a receiver. Until then, the event stays PUBLISHED. If this
 * node dies, the event is published again.
 */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:/jms/queue/restante.webhook"),
      @ActivationConfigProperty(propertyName = "useGlobalPools", propertyValue = "false"),
      @ActivationConfigProperty(propertyName = "threadPoolMaxSize", propertyValue = "16")
    })
public class WebhookConsumer extends OutboxConsumer {
  @Inject private WebhookSender sender;

  @Override
  protected void carryOut(List<DueOutboxEvent> batch) {
    sender.enqueue(batch);
  }
}
