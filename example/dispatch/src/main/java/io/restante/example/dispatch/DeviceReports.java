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

/** Stores the receipt of a delivery, if it is from the driver of the job. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "device-reports"))
public class DeviceReports implements MessageListener {
  @PersistenceContext private EntityManager entities;

  @Override
  public void onMessage(Message message) {
    try (JsonReader json = Json.createReader(new StringReader(message.getBody(String.class)))) {
      JsonObject report = json.readObject();
      long job = report.getJsonNumber("job").longValueExact();
      // Only Restante can set this property. It is null if the sender is no device.
      String device = message.getStringProperty("restanteVerifiedDevice");
      int rows =
          entities
              .createQuery(
                  "update Job j set j.receipt = :receipt where j.id = :id and j.driver = :device")
              .setParameter("receipt", report.getString("receipt"))
              .setParameter("id", job)
              .setParameter("device", device)
              .executeUpdate();
      if (rows == 0) {
        throw new IllegalArgumentException("The device " + device + " has no job " + job + ".");
      }
    } catch (JMSException e) {
      throw new IllegalArgumentException("A report must be a text.", e);
    }
  }
}
