package io.restante.test.jms.portable;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** An MDB that stays on Artemis, and passes its messages on to Restante. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(
            propertyName = "destinationLookup",
            propertyValue = "java:/jms/queue/legacy"))
public class Drain implements MessageListener {
  @Inject private JMSContext restante;

  @Override
  public void onMessage(Message message) {
    try {
      restante
          .createProducer()
          .setPriority(message.getJMSPriority())
          .send(message.getJMSDestination(), message);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
