package io.restante.jms.connection;

import io.restante.jms.server.JtaTransactions;
import io.restante.jms.server.ServerState;
import io.restante.jms.spi.Place;
import io.restante.jms.spi.Registry;
import io.restante.jms.spi.SourceRequest;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import jakarta.jms.TransactionInProgressException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsMessageProducer;
import org.apache.qpid.jms.meta.JmsConsumerInfo;

/**
 * A session of Qpid JMS with the rules of the container. Its sends and acknowledgements take effect
 * at once, with the transaction of the thread, or with a {@link LocalTransaction}.
 */
final class ServerSession extends SendingSession {

  /** The interface by which the application has made the session. */
  enum Type {
    ANY,
    QUEUE,
    TOPIC
  }

  private final ServerConnection owner;
  private final Type type;
  private final boolean hasBegunInTransaction;
  private final Set<JmsMessageProducer> producers = ConcurrentHashMap.newKeySet();
  private final Set<ServerConsumer> consumers = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean ended = new AtomicBoolean();
  private final int mode;
  private final LocalTransaction local = new LocalTransaction();

  /**
   * Qpid's own transactions need a peer. So for Qpid, a transacted session acknowledges by hand.
   */
  ServerSession(ServerConnection owner, Type type, int mode) throws JMSException {
    super(isManual(mode) ? CLIENT_ACKNOWLEDGE : AUTO_ACKNOWLEDGE);
    this.mode = mode;
    this.owner = owner;
    this.type = type;
    this.hasBegunInTransaction = owner.isInTransaction();
    getSessionId().setProviderHint(this);
    // The consumers themselves wait while the connection is stopped.
    start();
  }

  private static boolean isManual(int mode) {
    return mode == SESSION_TRANSACTED || mode == CLIENT_ACKNOWLEDGE;
  }

  String user() {
    return owner.user();
  }

  /** Runs a call in the transaction of the thread, if the factory follows it. */
  void run(JtaTransactions.Call call) throws JMSException {
    if (owner.isTransactional()) {
      call.run();
    } else {
      JtaTransactions.outside(call);
    }
  }

  private void runSend(JtaTransactions.Call send) throws JMSException {
    if (mode == SESSION_TRANSACTED) {
      local.add(send);
    } else {
      run(send);
    }
  }

  void runAcknowledgement(JtaTransactions.Call acknowledgement) throws JMSException {
    if (mode == SESSION_TRANSACTED) {
      local.add(acknowledgement);
    } else if (mode == CLIENT_ACKNOWLEDGE && !owner.isInTransaction()) {
      local.addOrRestart(acknowledgement);
    } else {
      run(acknowledgement);
    }
  }

  void acknowledgeReceived() throws JMSException {
    checkClosed();
    if (mode == CLIENT_ACKNOWLEDGE) {
      local.commit();
    }
  }

  @Override
  public void recover() throws JMSException {
    if (getTransacted()) {
      throw JmsExceptions.illegal("A transacted session has rollback in place of recover.");
    }
    local.rollback();
  }

  @Override
  public int getAcknowledgeMode() throws JMSException {
    checkClosed();
    return mode;
  }

  @Override
  public boolean getTransacted() throws JMSException {
    return getAcknowledgeMode() == SESSION_TRANSACTED;
  }

  boolean consumesFrom(JmsDestination destination) {
    return consumers.stream().anyMatch(consumer -> consumer.destination().equals(destination));
  }

  /** Opens the source of a new consumer. */
  ServerConsumer subscribe(JmsConsumerInfo info) throws JMSException {
    requireSupported(info);
    SourceRequest.Named named =
        info.isDurable() || info.isShared()
            ? new SourceRequest.Named(
                owner.getClientID(), info.getSubscriptionName(), info.isDurable(), info.isShared())
            : null;
    SourceReader reader =
        new SourceReader(
            SourceRequest.ofConsumer(
                user(), DestinationMapper.placeOf(info.getDestination()), named, selectorOf(info)));
    var unused = ServerState.afterStart(reader::open);
    ServerConsumer consumer = new ServerConsumer(info, reader, owner::isStarted);
    consumers.add(consumer);
    return consumer;
  }

  private String selectorOf(JmsConsumerInfo info) throws JMSException {
    if (!info.isNoLocal() || !info.getDestination().isTopic()) {
      return info.getSelector();
    }
    String own = info.isDurable() ? owner.getClientID() : owner.markEvents();
    return ServerState.afterStart(
        () -> Registry.engine().withoutLocal(info.getSelector(), info.isDurable(), own));
  }

  /** Stores a message. An event gets the marks that {@code noLocal} needs. */
  void store(Place target, byte[] message) throws JMSException {
    String clientId = owner.getClientID();
    String mark = owner.mark();
    runSend(
        () ->
            JmsExceptions.translated(
                () -> Registry.engine().send(user(), target, message, clientId, mark)));
  }

  void unsubscribe(ServerConsumer consumer) {
    consumers.remove(consumer);
    consumer.end();
  }

  private void requireSupported(JmsConsumerInfo info) throws JMSException {
    if (info.isDurable() || info.isShared()) {
      requireNot(Type.QUEUE);
      requireName(info.getSubscriptionName());
    }
    requireOwnIfTemporary(info.getDestination());
  }

  private static void requireName(String subscription) throws JMSException {
    if (subscription == null || subscription.isEmpty()) {
      throw JmsExceptions.illegal("A durable or shared subscription needs a name.");
    }
  }

  private void requireOwnIfTemporary(JmsDestination source) throws JMSException {
    if (source.isTemporary() && !owner.hasCreated(source)) {
      throw new InvalidDestinationException(
          "The temporary destination is deleted, or another connection has created it.");
    }
  }

  @Override
  public void commit() throws JMSException {
    requireOwnTransaction("commit");
    local.commit();
  }

  @Override
  public void rollback() throws JMSException {
    requireOwnTransaction("rollback");
    local.rollback();
  }

  /** Spring calls {@code commit} after the end of the transaction, and expects this exception. */
  private void requireOwnTransaction(String method) throws JMSException {
    checkClosed();
    if (hasBegunInTransaction || owner.isInTransaction()) {
      throw new TransactionInProgressException(
          "The session belongs to a transaction of the container, so " + method + " is refused.");
    }
    if (mode != SESSION_TRANSACTED) {
      throw JmsExceptions.illegal("Not a transacted session");
    }
  }

  @Override
  public Queue createQueue(String name) throws JMSException {
    requireNot(Type.TOPIC);
    return super.createQueue(name);
  }

  @Override
  public Topic createTopic(String name) throws JMSException {
    requireNot(Type.QUEUE);
    return super.createTopic(name);
  }

  @Override
  public TemporaryQueue createTemporaryQueue() throws JMSException {
    requireNot(Type.TOPIC);
    return (TemporaryQueue) owner.createTemporary(false);
  }

  @Override
  public TemporaryTopic createTemporaryTopic() throws JMSException {
    requireNot(Type.QUEUE);
    return (TemporaryTopic) owner.createTemporary(true);
  }

  @Override
  public QueueBrowser createBrowser(Queue queue, String selector) throws JMSException {
    requireNot(Type.TOPIC);
    checkDestination(queue);
    Place place = DestinationMapper.placeOf(queue);
    requireOwnIfTemporary(DestinationMapper.of(place));
    JmsExceptions.translated(() -> Registry.engine().requireSelector(selector));
    return new ServerBrowser(this, queue, SourceRequest.ofBrowser(user(), place, selector));
  }

  @Override
  public void unsubscribe(String name) throws JMSException {
    requireNot(Type.QUEUE);
    if (name == null || name.isEmpty()) {
      throw new InvalidDestinationException("The name of the subscription is missing.");
    }
    String clientId = owner.getClientID();
    JmsExceptions.translated(() -> Registry.engine().unsubscribe(user(), clientId, name));
  }

  @Override
  public void setMessageListener(MessageListener listener) throws JMSException {
    throw JmsExceptions.forbidden("setMessageListener");
  }

  @Override
  protected void checkClientIDWasSetExplicitly() throws jakarta.jms.IllegalStateException {
    if (!owner.hasClientId()) {
      throw new jakarta.jms.IllegalStateException(
          "This subscription needs a client id. Use createSharedDurableConsumer, or a connection factory with the property clientId.");
    }
  }

  @Override
  protected void add(JmsMessageProducer producer) {
    producers.add(producer);
  }

  @Override
  protected void remove(JmsMessageProducer producer) {
    producers.remove(producer);
  }

  /** The method of Qpid JMS would start a thread, for the asynchronous sends that we refuse. */
  @Override
  public void close() throws JMSException {
    if (ended.compareAndSet(false, true)) {
      for (ServerConsumer consumer : consumers) {
        consumer.close();
      }
      for (JmsMessageProducer producer : producers) {
        producer.close();
      }
      local.close();
    }
  }

  @Override
  public boolean isClosed() {
    return ended.get();
  }

  @Override
  protected void checkClosed() throws jakarta.jms.IllegalStateException {
    if (isClosed()) {
      throw new jakarta.jms.IllegalStateException("The session is closed.");
    }
  }

  private void requireNot(Type other) throws JMSException {
    checkClosed();
    if (type == other) {
      throw JmsExceptions.illegal(
          type == Type.QUEUE ? "A QueueSession has no topics." : "A TopicSession has no queues.");
    }
  }
}
