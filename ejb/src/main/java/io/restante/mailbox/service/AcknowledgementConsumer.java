package io.restante.mailbox.service;

import io.restante.command.CommandBus;
import io.restante.outbox.DueEvent;
import io.restante.outbox.EventConsumer;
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
public class AcknowledgementConsumer extends EventConsumer {
  @Inject private CommandBus commands;

  @Override
  protected void carryOut(DueEvent event) {
    commands
        .run(new DeliverAcknowledgementCommand(event.id(), Acknowledgement.from(event)))
        .toCompletableFuture()
        .join();
  }
}
