package io.restante.jms.connection;

import io.restante.jms.server.ServerState;
import io.restante.jms.server.Transactions;
import io.restante.jms.spi.OwnResource;
import io.restante.jms.spi.Refusal;
import io.restante.jms.spi.Registry;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.qpid.jms.JmsConnectionMetaData;
import org.apache.qpid.jms.JmsDestination;
import org.jboss.logging.Logger;

/** A connection. It holds only its session and its temporary destinations, so it needs no pool. */
public final class ServerConnection implements QueueConnection, TopicConnection {

  private static final Logger LOG = Logger.getLogger(ServerConnection.class);
  private static final int MOST_TEMPORARY = 100;
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private final String user;
  private final String clientId;
  private final boolean isTransactional;

  /** Each temporary destination has an owner of its own in the registry. */
  private final Map<String, Object> temporary = new HashMap<>();

  private ServerSession session;
  private boolean started;
  private volatile boolean closed;

  ServerConnection(String user, String clientId, boolean isTransactional) {
    this.isTransactional = isTransactional;
    this.user = user;
    this.clientId = clientId;
  }

  String user() {
    return user;
  }

  boolean isTransactional() {
    return isTransactional;
  }

  /** Returns true if the calls of this thread take part in its transaction. */
  boolean isInTransaction() throws JMSException {
    return isTransactional && Transactions.isPresent();
  }

  /** The specification lets the container ignore the mode. Without a transaction, that shows. */
  private ServerSession open(ServerSession.Type type, boolean isTransacted, int mode)
      throws JMSException {
    if (!isTransacted
        && (mode < Session.SESSION_TRANSACTED || mode > Session.DUPS_OK_ACKNOWLEDGE)
        && !isOfAProvider(mode)
        && !isInTransaction()) {
      throw new JMSException(mode + " is no session mode.", "VALIDATION_FAILED");
    }
    boolean isManual =
        isTransacted || mode == Session.SESSION_TRANSACTED || mode == Session.CLIENT_ACKNOWLEDGE;
    if (isManual && !isInTransaction() && HAS_WARNED.compareAndSet(false, true)) {
      LOG.warn(
          "An application asks for a transacted session or for CLIENT_ACKNOWLEDGE, outside a transaction of the container. The session uses AUTO_ACKNOWLEDGE, so each send and receive takes effect at once.");
    }
    ServerSession opened = open(type);
    if (!isTransacted && mode == Session.DUPS_OK_ACKNOWLEDGE && !isInTransaction()) {
      opened.allowDuplicates();
    }
    return opened;
  }

  /** Artemis and Qpid JMS have further modes. They work as {@code AUTO_ACKNOWLEDGE}. */
  private static boolean isOfAProvider(int mode) {
    return mode == 100 || mode == 101;
  }

  boolean hasClientId() {
    return clientId != null;
  }

  synchronized ServerSession open(ServerSession.Type type) throws JMSException {
    requireOpen();
    if (session != null && !session.isClosed()) {
      throw Errors.illegal(
          "On the server, a connection has one session at a time. Close the other one.");
    }
    session = new ServerSession(this, type);
    session.setStarted(started);
    return session;
  }

  synchronized JmsDestination createTemporary(boolean isTopic) throws JMSException {
    if (temporary.size() >= MOST_TEMPORARY) {
      throw new ResourceAllocationException(
          "A connection may have at most " + MOST_TEMPORARY + " temporary queues and topics.",
          "RESOURCE_EXHAUSTED");
    }
    try {
      OwnResource created =
          ServerState.afterStart(() -> Registry.engine().createTemporary(user, isTopic));
      Registry.keep(temporary.computeIfAbsent(created.name(), same -> new Object()), created);
      return SharedConnection.get().temporary(created.name(), isTopic, this);
    } catch (Refusal refusal) {
      throw Errors.of(refusal);
    }
  }

  synchronized boolean hasCreated(JmsDestination destination) {
    return temporary.containsKey(destination.getAddress());
  }

  synchronized void delete(JmsDestination destination) throws JMSException {
    if (session != null && session.consumesFrom(destination)) {
      throw Errors.illegal("The temporary destination has a consumer. Close it first.");
    }
    Object owner = temporary.remove(destination.getAddress());
    if (owner != null) {
      Registry.deleteTemporary(owner, user);
    }
  }

  synchronized void setStarted(boolean wanted) throws JMSException {
    requireOpen();
    started = wanted;
    if (session != null) {
      session.setStarted(wanted);
    }
  }

  void requireOpen() throws JMSException {
    if (closed) {
      throw Errors.illegal("The connection is closed.");
    }
  }

  @Override
  public Session createSession() throws JMSException {
    return open(ServerSession.Type.ANY);
  }

  @Override
  public Session createSession(int mode) throws JMSException {
    return open(ServerSession.Type.ANY, false, mode);
  }

  @Override
  public Session createSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.ANY, isTransacted, mode);
  }

  @Override
  public QueueSession createQueueSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.QUEUE, isTransacted, mode);
  }

  @Override
  public TopicSession createTopicSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.TOPIC, isTransacted, mode);
  }

  @Override
  public void start() throws JMSException {
    setStarted(true);
  }

  @Override
  public synchronized void close() throws JMSException {
    closed = true;
    if (session != null) {
      session.close();
    }
    temporary.values().forEach(owner -> Registry.deleteTemporary(owner, user));
    temporary.clear();
  }

  @Override
  public String getClientID() throws JMSException {
    requireOpen();
    return clientId;
  }

  @Override
  public ConnectionMetaData getMetaData() throws JMSException {
    requireOpen();
    return JmsConnectionMetaData.INSTANCE;
  }

  @Override
  public ExceptionListener getExceptionListener() throws JMSException {
    requireOpen();
    return null;
  }

  @Override
  public void stop() throws JMSException {
    throw Errors.forbidden("stop");
  }

  @Override
  public void setClientID(String id) throws JMSException {
    throw Errors.forbidden("setClientID. Give the connection factory the property clientId");
  }

  @Override
  public void setExceptionListener(ExceptionListener listener) throws JMSException {
    throw Errors.forbidden("setExceptionListener");
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Destination source, String selector, ServerSessionPool pool, int messages)
      throws JMSException {
    throw Errors.forbidden("createConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Queue queue, String selector, ServerSessionPool pool, int messages) throws JMSException {
    throw Errors.forbidden("createConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Topic topic, String selector, ServerSessionPool pool, int messages) throws JMSException {
    throw Errors.forbidden("createConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createDurableConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int messages)
      throws JMSException {
    throw Errors.forbidden("createDurableConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createSharedConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int messages)
      throws JMSException {
    throw Errors.forbidden("createSharedConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createSharedDurableConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int messages)
      throws JMSException {
    throw Errors.forbidden("createSharedDurableConnectionConsumer");
  }
}
