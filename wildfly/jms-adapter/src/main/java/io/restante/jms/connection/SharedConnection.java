package io.restante.jms.connection;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.Objects;
import java.util.UUID;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.JmsTemporaryDestination;
import org.apache.qpid.jms.message.JmsMessageFactory;
import org.apache.qpid.jms.meta.JmsConnectionId;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.meta.JmsSessionInfo;
import org.apache.qpid.jms.policy.JmsDefaultPrefetchPolicy;
import org.apache.qpid.jms.provider.amqp.AmqpConnection;

/**
 * The one connection of Qpid JMS on which all sessions are made. A connection of its own for each
 * context would start a thread in each transaction. This connection refers to no session, so an
 * application that closes none leaks nothing.
 */
public final class SharedConnection extends JmsConnection {

  private static final SharedConnection INSTANCE = create();

  private final LocalProvider provider;
  private final AmqpConnection codec;

  /** Qpid's context makes its own session. This is how it gets one of ours instead. */
  private static final ThreadLocal<Session> LENT_SESSION = new ThreadLocal<>();

  private SharedConnection(JmsConnectionInfo info, LocalProvider provider) throws JMSException {
    super(info, provider);
    this.provider = provider;
    this.codec = new AmqpConnection(provider, info, null);
  }

  /** The first call starts the thread of Qpid JMS, so it must not come from an application. */
  public static SharedConnection get() {
    return INSTANCE;
  }

  private static SharedConnection create() {
    // The id is the beginning of each JMSMessageID.
    JmsConnectionInfo info = new JmsConnectionInfo(new JmsConnectionId("ID:" + UUID.randomUUID()));
    JmsDefaultPrefetchPolicy none = new JmsDefaultPrefetchPolicy();
    none.setAll(0);
    info.setPrefetchPolicy(none);
    info.setForceSyncSend(true);
    info.setUseDaemonThread(true);
    info.setValidateSelector(false);
    try {
      return new SharedConnection(info, new LocalProvider());
    } catch (JMSException failure) {
      throw JmsExceptions.unchecked(failure);
    }
  }

  AmqpConnection codec() {
    return codec;
  }

  JmsSessionId newSessionId() {
    return getNextSessionId();
  }

  /** Runs a call of a context that makes its session. */
  void lend(Session session, Runnable call) {
    LENT_SESSION.set(session);
    try {
      call.run();
    } finally {
      LENT_SESSION.remove();
    }
  }

  /** Returns the object for a temporary queue or topic. Its {@code delete} calls the owner. */
  JmsTemporaryDestination temporary(String name, boolean isTopic, ServerConnection owner)
      throws JMSException {
    JmsTemporaryDestination temporary;
    synchronized (provider) {
      provider.nameTemporary(name);
      temporary =
          (JmsTemporaryDestination) (isTopic ? createTemporaryTopic() : createTemporaryQueue());
    }
    // This only makes the connection forget the destination.
    super.deleteTemporaryDestination(temporary);
    temporary.getId().setProviderHint(owner);
    return temporary;
  }

  @Override
  protected void deleteTemporaryDestination(JmsTemporaryDestination temporary) throws JMSException {
    ((ServerConnection) temporary.getId().getProviderHint()).delete(temporary);
  }

  @Override
  protected boolean isTemporaryDestinationDeleted(JmsDestination destination) {
    return false;
  }

  /** {@link ServerSession} checks the owner. */
  @Override
  protected void checkConsumeFromTemporaryDestination(JmsTemporaryDestination destination) {}

  @Override
  public Session createSession(int mode) {
    return Objects.requireNonNull(LENT_SESSION.get());
  }

  @Override
  protected void addSession(JmsSessionInfo info, JmsSession session) {}

  /** Each {@link ServerConnection} starts its own session. */
  @Override
  public void start() {}

  @Override
  public JmsMessageFactory getMessageFactory() {
    return codec.getAmqpMessageFactory();
  }
}
