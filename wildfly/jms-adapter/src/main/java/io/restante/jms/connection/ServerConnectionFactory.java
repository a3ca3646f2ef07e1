package io.restante.jms.connection;

import io.restante.jms.server.FactoryDefinitions;
import io.restante.jms.spi.Refusal;
import io.restante.jms.spi.Registry;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.resource.Referenceable;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import javax.naming.Reference;

/**
 * The connection factory. It ignores passwords, because Restante trusts applications on the server.
 */
public final class ServerConnectionFactory
    implements QueueConnectionFactory, TopicConnectionFactory, Referenceable, Serializable {

  private static final long serialVersionUID = 1L;

  private final String usualUser;
  private final String clientId;
  private Reference reference;

  /** Null until the first use, because WildFly binds a factory only after it has made it. */
  private volatile Demarcation demarcation;

  /** The user and the client id may be null. */
  public ServerConnectionFactory(String usualUser, String clientId, boolean hasLocalTransactions) {
    this.demarcation = hasLocalTransactions ? Demarcation.LOCAL : null;
    this.usualUser = usualUser;
    this.clientId = clientId;
  }

  @Override
  public Connection createConnection() throws JMSException {
    return connect(null);
  }

  @Override
  public Connection createConnection(String user, String ignoredPassword) throws JMSException {
    return connect(user);
  }

  @Override
  public QueueConnection createQueueConnection() throws JMSException {
    return connect(null);
  }

  @Override
  public QueueConnection createQueueConnection(String user, String ignoredPassword)
      throws JMSException {
    return connect(user);
  }

  @Override
  public TopicConnection createTopicConnection() throws JMSException {
    return connect(null);
  }

  @Override
  public TopicConnection createTopicConnection(String user, String ignoredPassword)
      throws JMSException {
    return connect(user);
  }

  @Override
  public JMSContext createContext() {
    return createContext(JMSContext.AUTO_ACKNOWLEDGE);
  }

  @Override
  public JMSContext createContext(int mode) {
    return createContext(null, null, mode);
  }

  @Override
  public JMSContext createContext(String user, String ignoredPassword) {
    return createContext(user, null, JMSContext.AUTO_ACKNOWLEDGE);
  }

  @Override
  public JMSContext createContext(String user, String ignoredPassword, int mode) {
    try {
      return ServerContext.on(connect(user), mode);
    } catch (JMSException refused) {
      throw JmsExceptions.unchecked(refused);
    }
  }

  @Override
  public Reference getReference() {
    return reference;
  }

  @Override
  public void setReference(Reference reference) {
    this.reference = reference;
  }

  private ServerConnection connect(String user) throws JMSException {
    String name = user == null || user.isBlank() ? usualUser : user.strip();
    try {
      if (name != null) {
        Registry.engine().requireUser(name);
      }
    } catch (Refusal refusal) {
      // A connection needs no engine yet, so its first call reports any other refusal.
      if (refusal.code().equals("UNAUTHENTICATED")) {
        throw JmsExceptions.of(refusal);
      }
    }
    return new ServerConnection(name, clientId, demarcation());
  }

  private Demarcation demarcation() {
    if (demarcation == null) {
      demarcation =
          FactoryDefinitions.refusesTransactions(this) ? Demarcation.NONE : Demarcation.CONTAINER;
    }
    return demarcation;
  }

  /** A copy is not bound, so it could not find its definition. */
  private void writeObject(ObjectOutputStream stream) throws IOException {
    var unused = demarcation();
    stream.defaultWriteObject();
  }
}
