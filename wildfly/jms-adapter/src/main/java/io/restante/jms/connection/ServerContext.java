package io.restante.jms.connection;

import io.restante.jms.server.JtaTransactions;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import org.apache.qpid.jms.JmsContext;
import org.apache.qpid.jms.JmsProducer;

/** A context of Qpid JMS on a {@link ServerConnection}. */
final class ServerContext extends JmsContext {

  private final ServerConnection connection;
  private final ServerSession session;
  private final ServerProducer producer;
  private boolean isStartedByHand;

  private ServerContext(ServerConnection connection, ServerSession session) throws JMSException {
    super(SharedConnection.get(), session.getAcknowledgeMode());
    this.session = session;
    this.producer = session.createProducer(null);
    this.connection = connection;
  }

  static JMSContext on(ServerConnection connection, int mode) throws JMSException {
    connection.start();
    ServerSession session = (ServerSession) connection.createSession(mode);
    ServerContext context = new ServerContext(connection, session);
    SharedConnection.get().lend(session, context::createMessage);
    return context;
  }

  @Override
  public JMSProducer createProducer() {
    unchecked(connection::requireOpen);
    return new ContextProducer(session, producer);
  }

  @Override
  public void setAutoStart(boolean autoStart) {
    super.setAutoStart(autoStart);
    unchecked(() -> connection.setStarted(autoStart || isStartedByHand));
  }

  @Override
  public void start() {
    isStartedByHand = true;
    unchecked(connection::start);
  }

  @Override
  public void stop() {
    unchecked(connection::stop);
    isStartedByHand = false;
  }

  @Override
  public synchronized void close() {
    unchecked(connection::close);
  }

  @Override
  public String getClientID() {
    try {
      return connection.getClientID();
    } catch (JMSException closed) {
      throw JmsExceptions.unchecked(closed);
    }
  }

  @Override
  public void setClientID(String id) {
    unchecked(() -> connection.setClientID(id));
  }

  @Override
  public ExceptionListener getExceptionListener() {
    try {
      return connection.getExceptionListener();
    } catch (JMSException closed) {
      throw JmsExceptions.unchecked(closed);
    }
  }

  @Override
  public void setExceptionListener(ExceptionListener listener) {
    unchecked(() -> connection.setExceptionListener(listener));
  }

  @Override
  public synchronized JMSContext createContext(int mode) {
    throw JmsExceptions.unchecked(JmsExceptions.forbidden("createContext of a JMSContext"));
  }

  private static void unchecked(JtaTransactions.Call call) {
    try {
      call.run();
    } catch (JMSException failure) {
      throw JmsExceptions.unchecked(failure);
    }
  }

  /** Returns the address for replies as it was given. See {@link MessageDestinationProxy}. */
  private static final class ContextProducer extends JmsProducer {

    private Destination given;

    ContextProducer(ServerSession session, ServerProducer producer) {
      super(session, producer);
    }

    @Override
    public JMSProducer setJMSReplyTo(Destination replyTo) {
      super.setJMSReplyTo(replyTo);
      given = replyTo;
      return this;
    }

    @Override
    public Destination getJMSReplyTo() {
      return given;
    }

    @Override
    public JMSProducer send(Destination destination, Message message) {
      super.send(destination, message);
      if (given != null) {
        unchecked(() -> message.setJMSReplyTo(given));
      }
      return this;
    }
  }
}
