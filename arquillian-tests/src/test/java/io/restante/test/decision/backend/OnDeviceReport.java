package io.restante.test.decision.backend;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Stores the report of a device with its verified sender. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "uplink"))
public class OnDeviceReport extends RowWriter implements MessageListener {
  @Override
  protected String row(Message message) throws JMSException {
    return "report:%s %s %s"
        .formatted(
            message.getStringProperty("restanteVerifiedDevice"),
            message.getStringProperty("restanteVerifiedSender"),
            message.getBody(String.class));
  }
}
