package io.restante.jms.connection;

import io.restante.jms.server.Transactions;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Session;
import org.apache.qpid.jms.JmsContext;

/** A context of Qpid JMS on a {@link ServerConnection}. */
final class ServerContext extends JmsContext {

  private final ServerConnection connection;
  private boolean isStartedByHand;

  private ServerContext(ServerConnection connection, int mode) {
    super(SharedConnection.get(), mode);
    this.connection = connection;
  }

  static JMSContext on(ServerConnection connection, int mode) throws JMSException {
    connection.start();
    Session session = connection.createSession(mode);
    ServerContext context = new ServerContext(connection, session.getAcknowledgeMode());
    SharedConnection.get().lend(session, context::createProducer);
    return context;
  }

  @Override
  public JMSProducer createProducer() {
    unchecked(connection::requireOpen);
    return super.createProducer();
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
      throw Errors.unchecked(closed);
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
      throw Errors.unchecked(closed);
    }
  }

  @Override
  public void setExceptionListener(ExceptionListener listener) {
    unchecked(() -> connection.setExceptionListener(listener));
  }

  @Override
  public synchronized JMSContext createContext(int mode) {
    throw Errors.unchecked(Errors.forbidden("createContext of a JMSContext"));
  }

  private static void unchecked(Transactions.Call call) {
    try {
      call.run();
    } catch (JMSException failure) {
      throw Errors.unchecked(failure);
    }
  }
}
