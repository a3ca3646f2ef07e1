package io.restante.test.decision.portable;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Notes each attempt, also one that fails. */
@Stateless
public class Journal {
  @PersistenceContext private EntityManager entities;
  @Inject private JMSContext jms;

  @Resource(lookup = "java:app/receipts")
  private Destination receipts;

  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void note(String text) {
    entities
        .createNativeQuery("INSERT INTO sale (item) VALUES (?)")
        .setParameter(1, text)
        .executeUpdate();
    jms.createProducer().send(receipts, text);
  }
}
