package io.restante.engine.outbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Connects this node to the broker, Artemis. The transactions of its sessions are local: the
 * database does not take part in them.
 */
@ApplicationScoped
public class ArtemisBroker {
  private static final String CONNECTION_FACTORY = "java:/jms/restante/ConnectionFactory";

  /**
   * Opens a session.
   *
   * @throws JMSRuntimeException if the broker cannot be reached
   */
  OutboxPublisher open() {
    return new OutboxPublisher(connect(JMSContext.SESSION_TRANSACTED));
  }

  /** Returns true if the broker can be reached now. */
  public boolean isReachable() {
    try {
      connect(JMSContext.AUTO_ACKNOWLEDGE).close();
      return true;
    } catch (JMSRuntimeException unreachable) {
      return false;
    }
  }

  /**
   * Opens a session with a mode of {@link JMSContext}.
   *
   * @throws JMSRuntimeException if the broker cannot be reached
   */
  public JMSContext connect(int sessionMode) {
    return connections().createContext(sessionMode);
  }

  /**
   * Returns the connection factory. It is not injected, because WildFly stops an application with
   * an injected factory when the broker stops.
   */
  @SuppressWarnings("BanJNDI") // The name is a constant.
  private static ConnectionFactory connections() {
    try {
      return InitialContext.doLookup(CONNECTION_FACTORY);
    } catch (NamingException gone) {
      throw new JMSRuntimeException(
          "The broker is stopped, or 70-messaging.cli was not applied to the server.", null, gone);
    }
  }
}
