package io.restante.test.jms.readme;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "orders"))
public class Orders implements MessageListener {
  @PersistenceContext private EntityManager entities;
  @Inject private JMSContext jms;

  @Override
  public void onMessage(Message order) {
    entities.persist(new Booking());
    jms.createProducer().send(jms.createQueue("shipping"), order);
  }
}
