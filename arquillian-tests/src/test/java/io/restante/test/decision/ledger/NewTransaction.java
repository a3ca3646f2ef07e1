package io.restante.test.decision.ledger;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.JMSException;
import java.sql.SQLException;
import javax.naming.NamingException;

/** Runs a {@link Script} in a transaction of its own. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class NewTransaction {
  public void run(String steps) throws NamingException, SQLException, JMSException {
    Script.run(steps);
  }
}
