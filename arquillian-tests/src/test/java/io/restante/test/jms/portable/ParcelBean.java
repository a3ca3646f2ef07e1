package io.restante.test.jms.portable;

import jakarta.annotation.Resource;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Fails for each message of {@link Parcels}, and notes it when it comes again as a dead letter. */
public class ParcelBean implements MessageListener {
  @Resource private MessageDrivenContext context;

  @Override
  public void onMessage(Message message) {
    try {
      if (!message.propertyExists("_AMQ_ORIG_QUEUE")) {
        context.setRollbackOnly();
        return;
      }
      synchronized (Parcels.IDS) {
        Parcels.RECEIVED.add(
            "%s in %s from %s %s, expired %s: %s %s %s, priority %d, same id %s, expiration %d, delivery %d"
                .formatted(
                    message.getBody(String.class),
                    message
                        .getJMSDestination()
                        .toString()
                        .replaceFirst(".*(DLQ|ExpiryQueue).*", "$1"),
                    message.getStringProperty("_AMQ_ORIG_ADDRESS"),
                    message.getStringProperty("_AMQ_ORIG_QUEUE"),
                    message.getObjectProperty("_AMQ_ACTUAL_EXPIRY") instanceof Long,
                    message.getJMSCorrelationID(),
                    message.getJMSType(),
                    (Integer) message.getObjectProperty("weight"),
                    message.getJMSPriority(),
                    Parcels.IDS.contains(message.getJMSMessageID()),
                    message.getJMSExpiration(),
                    message.getIntProperty("JMSXDeliveryCount")));
      }
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
