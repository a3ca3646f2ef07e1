package io.restante.test.jms.guest;

import io.restante.test.jms.scripted.Gates;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Waits for a gate with the text and the attempt of its message, far beyond its timeout. */
@MessageDriven(
    activationConfig = {
      @ActivationConfigProperty(
          propertyName = "destinationLookup",
          propertyValue = "java:/queue/guestHangs"),
      @ActivationConfigProperty(propertyName = "transactionTimeout", propertyValue = "3")
    })
public class HangingBean implements MessageListener {
  @Override
  public void onMessage(Message message) {
    try {
      Gates.pass(message.getBody(String.class) + "-" + message.getIntProperty("JMSXDeliveryCount"));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
