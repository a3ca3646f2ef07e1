package io.restante.amqp.link;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.ratelimit.RateLimit;
import io.restante.amqp.ConnectionMemory;
import io.restante.identifier.Address;
import io.restante.protocol.lease.LeaseOwner;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.TemporaryResources;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;

/** Gives a link access to its connection: the caller, the memory and the services of the node. */
public interface PeerConnection extends LeaseOwner {
  LinkServices shared();

  ConnectionMemory memory();

  /**
   * Returns the caller after a check of its token. If the token has ended, closes the connection.
   * Any thread may call this.
   *
   * @throws io.restante.error.RestanteException if the token has ended, or cannot be checked
   */
  Caller caller();

  /** Returns the product and the version that the client has named, or null. */
  String client();

  /**
   * Makes this the only connection with its client id that has unshared durable subscriptions in a
   * domain, until it ends.
   *
   * @throws io.restante.error.RestanteException CONFLICT if another connection has this claim
   */
  void claimClientIdIn(String domain);

  /** Closes the connection. Its unsettled messages are treated as after a break. */
  void fail(ErrorCondition error);

  @Override
  default long now() {
    return shared().ticker().nanos();
  }

  /**
   * Returns the resource of an address. The node has given a temporary topic a name without a kind,
   * so a client need not know that it is a topic.
   */
  default Address resourceAt(String address, boolean isTopic) {
    Address named = AmqpAddresses.parse(address, isTopic);
    if (!isTopic
        && TemporaryResources.hasTemporaryName(named)
        && shared().missing().isMissing(named)) {
      Address topic = AmqpAddresses.parse(address, true);
      return shared().missing().isMissing(topic) ? named : topic;
    }
    return named;
  }

  /** Creates a missing queue or topic, if the node allows that and the caller has the grants. */
  default void createIfMissing(Address resource, Capability use) {
    if (shared().config().autoCreate() && shared().missing().mayCreate(caller(), resource, use)) {
      shared().rates().take(RateLimit.WRITE, caller().principalId());
      shared().missing().create(caller(), resource);
    }
  }
}
