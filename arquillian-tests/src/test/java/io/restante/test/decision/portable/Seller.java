package io.restante.test.decision.portable;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.inject.Inject;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Sells an item at the second attempt. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(
            propertyName = "destinationLookup",
            propertyValue = "java:app/sales"))
public class Seller implements MessageListener {
  @PersistenceContext private EntityManager entities;
  @Inject private JMSContext jms;
  @Inject private Journal journal;
  @Resource private MessageDrivenContext context;

  @Resource(lookup = "java:app/receipts")
  private Destination receipts;

  @Override
  public void onMessage(Message order) {
    try {
      int attempt = order.getIntProperty("JMSXDeliveryCount");
      entities.persist(new Sale("sold in " + attempt));
      entities.flush();
      jms.createProducer().send(receipts, "sold in " + attempt);
      journal.note("attempt " + attempt);
      if (attempt == 1) {
        context.setRollbackOnly();
      }
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
