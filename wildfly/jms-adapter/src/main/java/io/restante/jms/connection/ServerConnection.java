package io.restante.jms.connection;

import io.restante.jms.server.JtaTransactions;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.ExceptionListener;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.TopicConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.qpid.jms.JmsConnectionMetaData;
import org.apache.qpid.jms.JmsDestination;

/**
 * The JMS connection of an application on this server. It holds only its sessions and its {@link
 * TemporaryDestinations}, so it needs no pool.
 *
 * <p>The class repeats its interfaces for proxies that are built from {@code getInterfaces()}.
 */
public final class ServerConnection extends AbstractConnection
    implements QueueConnection, TopicConnection {

  private static final int MAX_SESSIONS = 1_000;

  private final String user;
  private final Demarcation demarcation;
  private final TemporaryDestinations temporary;
  private final List<ServerSession> sessions = new ArrayList<>();
  private volatile String clientId;

  /** It is never called, because the connection cannot break. */
  private volatile ExceptionListener listener;

  /**
   * Identifies the events of this connection. Null until it has a consumer with {@code noLocal}.
   */
  private volatile String mark;

  private volatile boolean started;
  private volatile boolean closed;

  ServerConnection(String user, String clientId, Demarcation demarcation) {
    this.demarcation = demarcation;
    this.user = user;
    this.clientId = clientId;
    this.temporary = new TemporaryDestinations(user);
  }

  String user() {
    return user;
  }

  boolean isTransactional() {
    return demarcation == Demarcation.CONTAINER;
  }

  /** Returns true if the calls of this thread take part in its transaction. */
  boolean isInTransaction() throws JMSException {
    return isTransactional() && JtaTransactions.isPresent();
  }

  boolean isStarted() {
    return started;
  }

  String mark() {
    return mark;
  }

  /** Returns the mark that the events of this connection have from now on. */
  synchronized String markEvents() {
    if (mark == null) {
      mark = UUID.randomUUID().toString();
    }
    return mark;
  }

  boolean hasClientId() {
    return clientId != null;
  }

  @Override
  synchronized ServerSession open(ServerSession.Type type, boolean isTransacted, int mode)
      throws JMSException {
    requireOpen();
    sessions.removeIf(ServerSession::isClosed);
    if (demarcation != Demarcation.LOCAL && !sessions.isEmpty()) {
      throw JmsExceptions.illegal(
          "On the server, a connection has one session at a time. Close the other one.");
    }
    if (sessions.size() >= MAX_SESSIONS) {
      throw new ResourceAllocationException(
          "A connection may have at most " + MAX_SESSIONS + " open sessions.",
          "RESOURCE_EXHAUSTED");
    }
    ServerSession session =
        new ServerSession(this, type, SessionModes.granted(isTransacted, mode, demarcation));
    sessions.add(session);
    return session;
  }

  private void requireLocal(String method) throws JMSException {
    if (demarcation != Demarcation.LOCAL) {
      throw JmsExceptions.forbidden(method);
    }
    requireOpen();
  }

  synchronized JmsDestination createTemporary(boolean isTopic) throws JMSException {
    String name = temporary.create(isTopic);
    return SharedConnection.get().temporary(name, isTopic, this);
  }

  synchronized boolean hasCreated(JmsDestination destination) {
    return temporary.contains(destination.getAddress());
  }

  synchronized void delete(JmsDestination destination) throws JMSException {
    if (sessions.stream().anyMatch(session -> session.consumesFrom(destination))) {
      throw JmsExceptions.illegal("The temporary destination has a consumer. Close it first.");
    }
    temporary.delete(destination.getAddress());
  }

  void setStarted(boolean wanted) throws JMSException {
    requireOpen();
    started = wanted;
  }

  void requireOpen() throws JMSException {
    if (closed) {
      throw JmsExceptions.illegal("The connection is closed.");
    }
  }

  @Override
  public void start() throws JMSException {
    setStarted(true);
  }

  @Override
  public synchronized void close() throws JMSException {
    closed = true;
    for (ServerSession session : sessions) {
      session.close();
    }
    temporary.deleteAll();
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
    return listener;
  }

  @Override
  public void stop() throws JMSException {
    requireLocal("stop");
    started = false;
  }

  @Override
  public synchronized void setClientID(String id) throws JMSException {
    requireLocal("setClientID. Give the connection factory the property clientId");
    if (id == null || id.isBlank()) {
      throw new InvalidClientIDException("The client id is empty.");
    }
    if (clientId != null) {
      throw JmsExceptions.illegal("The connection already has a client id.");
    }
    clientId = id;
  }

  @Override
  public void setExceptionListener(ExceptionListener listener) throws JMSException {
    requireLocal("setExceptionListener");
    this.listener = listener;
  }
}
