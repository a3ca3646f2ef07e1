package io.restante.artemis;

import io.restante.adapter.DestinationResources;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.server.ServerMember;
import io.restante.queue.QueueAddress;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import javax.transaction.xa.XAException;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ActiveMQIllegalStateException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.exception.ActiveMQXAException;
import org.apache.activemq.artemis.core.postoffice.Binding;
import org.apache.activemq.artemis.core.postoffice.Bindings;
import org.apache.activemq.artemis.core.postoffice.QueueBinding;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.apache.activemq.artemis.core.transaction.TransactionOperationAbstract;
import org.jboss.logging.Logger;

/**
 * Lets one broker refuse a send whose consumers receive from Restante. Some connection factories
 * stay with Artemis, and their messages would wait there for ever.
 *
 * <p>A destination with a consumer in Artemis takes each message, so an application can stay on
 * Artemis, or pass its messages on. The guard runs on the threads of the broker, and stores
 * nothing.
 */
final class MisroutedSendGuard implements ActiveMQServerMessagePlugin {
  private static final Logger LOG = Logger.getLogger(MisroutedSendGuard.class);

  private final ActiveMQServer broker;
  private final Predicate<Address> hasBean;
  private final Predicate<Address> hasMoved;

  /**
   * @param hasBean whether an MDB of this node receives from a resource
   * @param hasMoved whether Restante is the server's default, and has a resource
   */
  MisroutedSendGuard(
      ActiveMQServer broker, Predicate<Address> hasBean, Predicate<Address> hasMoved) {
    this.broker = broker;
    this.hasBean = hasBean;
    this.hasMoved = hasMoved;
  }

  @Override
  public void beforeSend(
      ServerSession session, Transaction tx, Message message, boolean direct, boolean noAutoCreate)
      throws ActiveMQException {
    Address resource = misrouted(message);
    if (resource == null) {
      return;
    }
    String remedy = remedy(resource);
    WarningOnce.log(remedy);
    if (tx != null && !commitsEachSend(session)) {
      // The client does not wait for this send, so only its commit can fail.
      failCommit(tx, remedy);
    } else if (!message.isDurable()) {
      // Nobody waits for the result, so a refusal would lose the message.
      return;
    }
    throw new ActiveMQIllegalStateException(remedy);
  }

  private static void failCommit(Transaction tx, String remedy) {
    if (tx.getXid() == null) {
      tx.markAsRollbackOnly(new ActiveMQIllegalStateException(remedy));
    } else {
      tx.addOperation(new XaRefusal(remedy));
    }
  }

  /**
   * Fails an XA transaction. A mark for rollback would do so too, but the client of Artemis reports
   * it as an unknown outcome if the commit has one phase.
   */
  private static final class XaRefusal extends TransactionOperationAbstract {
    private final String remedy;

    XaRefusal(String remedy) {
      this.remedy = remedy;
    }

    @Override
    public void beforePrepare(Transaction tx) throws ActiveMQException {
      throw new ActiveMQIllegalStateException(remedy);
    }

    @Override
    public void beforeCommit(Transaction tx) throws Exception {
      tx.rollback();
      throw new ActiveMQXAException(XAException.XA_RBROLLBACK, remedy);
    }
  }

  /** Returns the resource that the message should have gone to, or null. */
  private Address misrouted(Message message) {
    SimpleString address = message.getAddressSimpleString();
    // A bridge of the cluster brings messages that another broker has already accepted.
    if (address == null
        || EmbeddedBrokers.isOwnAddress(address.toString())
        || message.containsProperty(Message.HDR_ROUTE_TO_IDS)) {
      return null;
    }
    Collection<Binding> bindings = bindingsOf(address);
    if (bindings.stream().anyMatch(MisroutedSendGuard::hasConsumer)) {
      return null;
    }
    Address resource = resourceOf(address.toString(), message.getRoutingType());
    return resource != null
            && (hasBean.test(resource)
                || (bindings.stream().noneMatch(MisroutedSendGuard::hadConsumer)
                    && hasMoved.test(resource)))
        ? resource
        : null;
  }

  private Collection<Binding> bindingsOf(SimpleString address) {
    try {
      Bindings bindings = broker.getPostOffice().lookupBindingsForAddress(address);
      return bindings == null ? List.of() : bindings.getBindings();
    } catch (Exception failure) {
      // Artemis logs the failure of a plugin, and accepts the message.
      throw new IllegalStateException("The queues of an address cannot be read.", failure);
    }
  }

  /** Each other binding is a divert, which passes the message on. */
  private static boolean hasConsumer(Binding binding) {
    return !(binding instanceof QueueBinding queue) || queue.consumerCount() > 0;
  }

  /** A consumer that polls, or whose application is being deployed again, will come back. */
  private static boolean hadConsumer(Binding binding) {
    return binding.getBindable() instanceof Queue queue && queue.getConsumerRemovedTimestamp() > 0;
  }

  /** Returns null if no resource can have the name. */
  private static Address resourceOf(String address, RoutingType routing) {
    try {
      return DestinationResources.addressOf(
          address.replaceFirst("^jms[.](queue|topic)[.]", ""),
          address.startsWith("jms.topic.") || routing == RoutingType.MULTICAST);
    } catch (RestanteException malformed) {
      return null;
    }
  }

  private static boolean commitsEachSend(ServerSession session) {
    try {
      return (Boolean) ServerMember.AUTO_COMMIT_SENDS.read(session);
    } catch (ReflectiveOperationException unknownServer) {
      // The start has warned of the missing internals. A needless rollback loses nothing.
      LOG.debug("The mode of a session cannot be read.", unknownServer);
      return false;
    }
  }

  private static String remedy(Address resource) {
    return "An application sends to %s through a factory of Artemis, but this %s has moved to Restante, and has no consumer in Artemis. Send with java:/restante/ConnectionFactory, give a @JMSConnectionFactoryDefinition resourceAdapter = \"restante\", or let a remote client use AMQP. To keep it on Artemis, start its consumer there, or delete it in Restante."
        .formatted(
            Identifiers.quote(resource.resource()),
            resource instanceof QueueAddress ? "queue" : "topic");
  }
}
