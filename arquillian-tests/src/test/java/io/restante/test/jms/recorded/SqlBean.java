package io.restante.test.jms.recorded;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs each line of a message as SQL, and replies. It rolls back as often as the message says. */
@MessageDriven(
    activationConfig =
        @ActivationConfigProperty(propertyName = "destination", propertyValue = SqlBean.SOURCE))
public class SqlBean implements MessageListener {
  static final String SOURCE = "recorded";

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private ConnectionFactory factory;

  @Resource(lookup = "java:jboss/datasources/RestanteDS")
  private DataSource database;

  @Resource private MessageDrivenContext context;

  @Override
  public void onMessage(Message message) {
    try (JMSContext jms = factory.createContext()) {
      SqlCases.run(database, message.getBody(String.class).lines().toArray(String[]::new));
      int delivery = message.getIntProperty("JMSXDeliveryCount");
      jms.createProducer().send(message.getJMSReplyTo(), "reply to delivery " + delivery);
      if (delivery <= message.getIntProperty("rollbacks")) {
        context.setRollbackOnly();
      }
    } catch (JMSException | SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
