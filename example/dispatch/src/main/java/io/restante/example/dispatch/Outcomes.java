package io.restante.example.dispatch;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.io.StringReader;

/** Stores what became of the last envelope of a job. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "outcomes"))
public class Outcomes implements MessageListener {
  @PersistenceContext private EntityManager entities;

  @Override
  public void onMessage(Message message) {
    try (JsonReader json = Json.createReader(new StringReader(message.getBody(String.class)))) {
      JsonObject report = json.readObject();
      // Reports can arrive in any order. A report on an earlier revision matches no row.
      entities
          .createQuery("update Job j set j.outcome = :outcome where j.envelopeId = :id")
          .setParameter("outcome", report.getString("outcome"))
          .setParameter("id", report.getString("messageId"))
          .executeUpdate();
    } catch (JMSException e) {
      throw new IllegalArgumentException("A report must be a text.", e);
    }
  }
}
