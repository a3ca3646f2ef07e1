package io.restante.engine.outbox;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/**
 * Redrives the dead letters whose references an administrator moves to {@code restante.redrive}. If
 * this fails, for example because the message is no reference, the broker delivers the message
 * again, and then moves it to {@code restante.dlq}.
 */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:/jms/queue/restante.redrive"),
      @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
      @ActivationConfigProperty(propertyName = "useGlobalPools", propertyValue = "false"),
      @ActivationConfigProperty(propertyName = "threadPoolMaxSize", propertyValue = "2")
    })
public class RedriveConsumer implements MessageListener {
  @Inject private RedriveService service;

  @Override
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public void onMessage(Message message) {
    try {
      service.redrive(OutboxMessages.reference(message));
    } catch (JMSException e) {
      throw new IllegalStateException("The message in restante.redrive cannot be read.", e);
    }
  }
}
