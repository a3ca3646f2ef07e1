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
import jakarta.jms.InvalidClientIDException;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.jms.JmsConnectionMetaData;
import org.apache.qpid.jms.JmsDestination;

/** A connection. It holds only its sessions and its temporary destinations, so it needs no pool. */
public final class ServerConnection implements QueueConnection, TopicConnection {

  private static final int MOST_TEMPORARY = 100;
  private static final int MOST_SESSIONS = 1_000;

  private final String user;
  private final Demarcation demarcation;

  /** Each temporary destination has an owner of its own in the registry. */
  private final Map<String, Object> temporary = new HashMap<>();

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
  }

  String user() {
    return user;
  }

  boolean isTransactional() {
    return demarcation == Demarcation.CONTAINER;
  }

  /** Returns true if the calls of this thread take part in its transaction. */
  boolean isInTransaction() throws JMSException {
    return isTransactional() && Transactions.isPresent();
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

  private synchronized ServerSession open(ServerSession.Type type, int mode) throws JMSException {
    requireOpen();
    sessions.removeIf(ServerSession::isClosed);
    if (demarcation != Demarcation.LOCAL && !sessions.isEmpty()) {
      throw Errors.illegal(
          "On the server, a connection has one session at a time. Close the other one.");
    }
    if (sessions.size() >= MOST_SESSIONS) {
      throw new ResourceAllocationException(
          "A connection may have at most " + MOST_SESSIONS + " open sessions.",
          "RESOURCE_EXHAUSTED");
    }
    ServerSession session =
        new ServerSession(this, type, SessionModes.granted(mode, demarcation, isInTransaction()));
    sessions.add(session);
    return session;
  }

  private void requireLocal(String method) throws JMSException {
    if (demarcation != Demarcation.LOCAL) {
      throw Errors.forbidden(method);
    }
    requireOpen();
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
    if (sessions.stream().anyMatch(session -> session.consumesFrom(destination))) {
      throw Errors.illegal("The temporary destination has a consumer. Close it first.");
    }
    Object owner = temporary.remove(destination.getAddress());
    if (owner != null) {
      Registry.deleteTemporary(owner, user);
    }
  }

  void setStarted(boolean wanted) throws JMSException {
    requireOpen();
    started = wanted;
  }

  void requireOpen() throws JMSException {
    if (closed) {
      throw Errors.illegal("The connection is closed.");
    }
  }

  @Override
  public Session createSession() throws JMSException {
    return createSession(Session.AUTO_ACKNOWLEDGE);
  }

  @Override
  public Session createSession(int mode) throws JMSException {
    return open(ServerSession.Type.ANY, mode);
  }

  @Override
  public Session createSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.ANY, SessionModes.of(isTransacted, mode));
  }

  @Override
  public QueueSession createQueueSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.QUEUE, SessionModes.of(isTransacted, mode));
  }

  @Override
  public TopicSession createTopicSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.TOPIC, SessionModes.of(isTransacted, mode));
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
      throw Errors.illegal("The connection already has a client id.");
    }
    clientId = id;
  }

  @Override
  public void setExceptionListener(ExceptionListener listener) throws JMSException {
    requireLocal("setExceptionListener");
    this.listener = listener;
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
