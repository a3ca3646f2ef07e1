package io.restante.test.decision.backend;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Stores the report of an outcome as it has arrived. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "outcomes"))
public class OnOutcome extends RowWriter implements MessageListener {
  @Override
  protected String row(Message message) throws JMSException {
    return "outcome:" + message.getBody(String.class);
  }
}
