package io.restante.test.decision.ledger;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.naming.NamingException;

/** Runs the text of each message as a {@link Script}. */
public class LedgerBean implements MessageListener {
  @Override
  public void onMessage(Message message) {
    try {
      Script.run(message.getBody(String.class));
    } catch (JMSException | NamingException | SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
