package io.restante.mailbox.service;

import io.restante.engine.command.CommandBus;
import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.OutboxConsumer;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;

/**
 * The consumer that delivers acknowledgements. Its command stores the envelope and marks the event
 * as done in one transaction.
 */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:/jms/queue/restante.ack"),
      @ActivationConfigProperty(propertyName = "useGlobalPools", propertyValue = "false"),
      @ActivationConfigProperty(propertyName = "threadPoolMaxSize", propertyValue = "16")
    })
public class AcknowledgementConsumer extends OutboxConsumer {
  @Inject private CommandBus commands;

  @Override
  protected void carryOut(DueOutboxEvent event) {
    commands
        .run(new DeliverAcknowledgementCommand(event.id(), AcknowledgementEvent.from(event)))
        .toCompletableFuture()
        .join();
  }
}
