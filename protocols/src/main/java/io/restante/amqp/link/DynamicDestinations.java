package io.restante.amqp.link;

import io.restante.access.Caller;
import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.resource.TemporaryResource;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.platform.database.FailureLog;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.topic.group.administration.NamedSubscription;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Creates, keeps alive and deletes the temporary queues, topics and groups of one connection. Each
 * is held by one of its links.
 */
final class DynamicDestinations {
  private static final int MAX_DESTINATIONS = 100;

  private final PeerConnection peer;
  private final Set<TemporaryResources.Handle> held = new HashSet<>();
  private long extended;

  DynamicDestinations(PeerConnection peer) {
    this.peer = peer;
    this.extended = peer.now();
  }

  /** Opens a link that holds a new temporary queue or topic. */
  AmqpLink create(boolean isTopic, Function<Address, AmqpLink> link) {
    if (held.stream().filter(resource -> resource.consumer() == null).count() >= MAX_DESTINATIONS) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "A connection may have at most " + MAX_DESTINATIONS + " temporary queues and topics.");
    }
    return open(caller -> peer.shared().temporary().create(caller, isTopic), link);
  }

  /** Opens a link that is a consumer of a temporary group. */
  AmqpLink join(NamedSubscription subscription, Function<Address, AmqpLink> link) {
    return open(
        caller ->
            peer.shared()
                .temporary()
                .join(
                    caller,
                    subscription.temporaryGroup(),
                    subscription.selector(),
                    UUID.randomUUID()),
        link);
  }

  /** Requires that a source is no temporary queue or topic of another connection. */
  void requireUsable(Address source) {
    if (TemporaryResources.hasTemporaryName(source)
        && !held.contains(new TemporaryResources.Handle(source, null))
        && peer.shared().temporary().isTemporary(source)) {
      throw TemporaryResources.ofAnotherConnection();
    }
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  void tick() {
    if (peer.isOver(TemporaryResource.RENEWAL_INTERVAL, extended)) {
      extended = peer.now();
      tryTo(() -> held.forEach(peer.shared().temporary()::extend));
    }
  }

  private AmqpLink open(
      Function<Caller, TemporaryResources.Handle> create, Function<Address, AmqpLink> link) {
    Caller caller = peer.caller();
    peer.shared().rates().take(RateLimit.WRITE, caller.principalId());
    TemporaryResources.Handle resource = create.apply(caller);
    held.add(resource);
    try {
      AmqpLink opened = link.apply(resource.address());
      opened.afterEnd(() -> end(resource));
      return opened;
    } catch (RuntimeException refused) {
      end(resource);
      throw refused;
    }
  }

  private void end(TemporaryResources.Handle resource) {
    held.remove(resource);
    tryTo(() -> peer.shared().temporary().end(peer.owner(), resource));
  }

  /** After a failure, the next extension or the timer for abandoned resources does the work. */
  private static void tryTo(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException failure) {
      FailureLog.failed("A change of a temporary queue, topic or group", failure);
    }
  }
}
