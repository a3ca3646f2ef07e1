package io.restante.jms.bean;

import io.restante.jms.connection.JmsMessageDecoder;
import io.restante.jms.connection.MessageDestinationProxy;
import io.restante.jms.server.JtaTransactions;
import io.restante.jms.server.RecognizedClass;
import io.restante.jms.spi.Delivery;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.lang.reflect.Method;
import java.util.Optional;
import javax.naming.NamingException;
import org.apache.qpid.jms.message.JmsMessage;
import org.jboss.logging.Logger;

/** Calls {@code onMessage} of an MDB with one message, in the transaction of the container. */
final class MdbInvoker {

  private static final Logger LOG = Logger.getLogger("io.restante.jms.bean.Endpoint");

  private final MessageEndpointFactory endpoints;
  private final DestinationLookup lookup;
  private final int transactionSeconds;
  private final boolean keepsOrder;
  private final Method onMessage;
  private final TransactionManager transactions;

  MdbInvoker(MessageEndpointFactory endpoints, Activation activation, DestinationLookup lookup)
      throws NamingException, NoSuchMethodException {
    this.endpoints = endpoints;
    this.lookup = lookup;
    this.transactionSeconds = activation.transactionSeconds();
    this.keepsOrder = activation.slots() == 1;
    this.onMessage = MessageListener.class.getMethod("onMessage", Message.class);
    this.transactions = JtaTransactions.manager();
  }

  /**
   * Delivers and settles a message. Returns why it was not acknowledged.
   *
   * @param onTimeout see {@link Delivery#join(Runnable)}
   */
  Optional<Delivery.Failure> call(
      Delivery delivery, JmsMessageDecoder decoder, Runnable onTimeout) {
    JmsMessage message;
    try {
      message = decoder.decode(delivery.message());
    } catch (JMSException malformed) {
      return delivery.finish(malformed, null);
    }
    trace(message, "is leased");
    Optional<Delivery.Failure> failure = delivery.traced(() -> call(delivery, message, onTimeout));
    if (LOG.isDebugEnabled()) {
      trace(
          message,
          failure
              .map(failed -> "is not acknowledged. " + failed.text())
              .orElse(
                  "is acknowledged"
                      + delivery.commitPath().map(path -> " on the path " + path).orElse("")));
    }
    return failure;
  }

  private Optional<Delivery.Failure> call(
      Delivery delivery, JmsMessage message, Runnable onTimeout) {
    MessageEndpoint endpoint = null;
    try {
      endpoint = endpoints.createEndpoint(null);
      begin(endpoint);
    } catch (ResourceException
        | SystemException
        | NoSuchMethodException
        | RuntimeException refused) {
      if (endpoint != null) {
        endpoint.release();
      }
      return released(delivery, refused);
    }
    trace(message, "is passed to onMessage");
    Throwable ofBean =
        invoke(
            endpoint,
            () -> delivery.join(onTimeout),
            MessageDestinationProxy.around(message, lookup.object()));
    trace(message, ofBean == null ? "has returned from onMessage" : "has failed in onMessage");
    Throwable ofCommit = end(endpoint);
    if (ofBean != null && RecognizedClass.BEAN_UNAVAILABLE.isClassOf(ofBean)) {
      return released(delivery, ofBean);
    }
    return keepsOrder
        ? delivery.finish(ofBean, ofCommit)
        : delivery.finishInAnyOrder(ofBean, ofCommit);
  }

  /** Logs a step. The id comes from a sender, so it must not begin a new line. */
  private void trace(JmsMessage message, String step) {
    if (LOG.isDebugEnabled()) {
      LOG.debugf(
          "%s, attempt %d: %.200s %s",
          endpoints.getEndpointClass().getName(),
          message.getFacade().getDeliveryCount(),
          String.valueOf(message.getFacade().getMessageId()).replaceAll("[^ -~]", "?"),
          step);
    }
  }

  private void begin(MessageEndpoint endpoint)
      throws SystemException, ResourceException, NoSuchMethodException {
    transactions.setTransactionTimeout(transactionSeconds);
    try {
      endpoint.beforeDelivery(onMessage);
    } finally {
      transactions.setTransactionTimeout(0);
    }
  }

  /** As in Artemis, each exception rolls back, also one that the container leaves to the caller. */
  private Throwable invoke(MessageEndpoint endpoint, Runnable join, Message message) {
    try {
      join.run();
      ((MessageListener) endpoint).onMessage(message);
      return null;
    } catch (Throwable failure) {
      try {
        if (transactions.getStatus() == Status.STATUS_ACTIVE) {
          transactions.setRollbackOnly();
        }
      } catch (SystemException | RuntimeException ended) {
        failure.addSuppressed(ended);
      }
      return failure;
    }
  }

  private static Throwable end(MessageEndpoint endpoint) {
    try {
      endpoint.afterDelivery();
      return null;
    } catch (Throwable failure) {
      return failure;
    } finally {
      endpoint.release();
    }
  }

  private static Optional<Delivery.Failure> released(Delivery delivery, Throwable refusal) {
    delivery.release();
    return Optional.of(
        new Delivery.Failure(
            "The container has refused the call: " + refusal.getClass().getName(), true));
  }
}
