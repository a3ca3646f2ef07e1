package io.restante.amqp.link;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.protocol.ErrorConditions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.ConnectionError;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.Link;
import org.apache.qpid.proton.engine.Receiver;
import org.apache.qpid.proton.engine.Sender;

/**
 * Tracks the links of one connection, and dispatches the events of proton-j to them. Steps and
 * ticks visit only the links that need them, so idle links do not slow down a busy one.
 */
public final class ConnectionLinks {
  private final PeerConnection peer;
  private final ConnectionTransactions transactions;
  private final DynamicDestinations temporary;
  private final LinkFactory linkFactory;

  /** The links that are attached, or still have commands. */
  private final Set<AmqpLink> active = new LinkedHashSet<>();

  /** The links that the next step visits: those that were woken, are blocked, or have ended. */
  private final Set<AmqpLink> withWork = new LinkedHashSet<>();

  /** The links that may need the next tick. */
  private final Set<AmqpLink> ticking = new LinkedHashSet<>();

  /** The links of the engine. A refused one stays until the client detaches it. */
  private final Set<Link> endpoints = new HashSet<>();

  /**
   * The transaction of the current disposition frame, and how many of its deliveries no link has
   * taken.
   */
  private Binary outcomesOf;

  private long missedOutcomes;

  public ConnectionLinks(PeerConnection peer) {
    this.peer = peer;
    this.transactions = new ConnectionTransactions(peer);
    this.temporary = new DynamicDestinations(peer);
    this.linkFactory = new LinkFactory(peer, transactions, temporary);
  }

  public void attach(Link link) {
    int limit = peer.shared().config().links();
    if (!endpoints.add(link)) {
      peer.fail(
          ErrorConditions.of(
              AmqpError.NOT_ALLOWED, "The session already has a link with this name."));
      return;
    }
    if (endpoints.size() > 2 * limit) {
      peer.fail(
          ErrorConditions.of(
              AmqpError.RESOURCE_LIMIT_EXCEEDED, "The client does not detach its refused links."));
      return;
    }
    try {
      if (active.size() >= limit) {
        throw new RestanteException(
            ErrorCode.RESOURCE_EXHAUSTED, "A connection may have at most " + limit + " links.");
      }
      AmqpLink attached = linkFactory.attach(link);
      link.setContext(attached);
      link.open();
      active.add(attached);
      attached.onWake(() -> withWork.add(attached));
      attached.wake();
      peer.shared().metrics().addLinks(1);
      // A sender gets its credit before the next frame, which may be its first transfer.
      attached.work();
    } catch (RuntimeException failure) {
      refuse(link, ErrorConditions.refusal(failure));
    }
  }

  public void onFlow(Link link) {
    if (link.getContext() instanceof AmqpLink attached && !attached.hasEnded()) {
      attached.wake();
      attached.onFlow();
    }
  }

  public void onDelivery(Delivery delivery) {
    if (delivery.getLink().getContext() instanceof AmqpLink attached && !attached.hasEnded()) {
      missedOutcomes--;
      attached.wake();
      attached.onDelivery(delivery);
    } else if (delivery.getLink() instanceof Receiver receiver) {
      IncomingLink.drop(receiver, delivery);
    }
  }

  /** Notes that the current frame has outcomes in a transaction. */
  public void expectOutcomes(Binary transaction, long deliveries) {
    outcomesOf = transaction;
    missedOutcomes = deliveries;
  }

  /**
   * To be called after the events of each frame. The engine has forgotten the deliveries of ended
   * links.
   */
  public void afterFrame() {
    if (outcomesOf != null && missedOutcomes > 0) {
      transactions.missedOutcome(outcomesOf);
    }
    outcomesOf = null;
  }

  /** Ends some links. The stage completes when their commands are done. */
  public CompletableFuture<Void> end(Predicate<Link> which, LinkEndCause cause) {
    // The coordinators are first, so that the other links wait for the nacks of a rollback.
    return CompletableFuture.allOf(
        active.stream()
            .filter(link -> which.test(link.endpoint()))
            .sorted(Comparator.comparing(link -> !(link instanceof TransactionLink)))
            .map(link -> link.end(cause))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Forgets links that both sides have ended. */
  public void free(Predicate<Link> which) {
    endpoints.removeIf(which);
  }

  public void work() {
    List<AmqpLink> visited = List.copyOf(withWork);
    // Receivers are first, so that their commands can join the sends of the same step.
    visited.stream().filter(ConsumerLink.class::isInstance).forEach(AmqpLink::work);
    visited.stream().filter(IncomingLink.class::isInstance).forEach(AmqpLink::work);
    for (AmqpLink link : visited) {
      if (link.finish()) {
        active.remove(link);
        withWork.remove(link);
        ticking.remove(link);
      } else if (link.needsTicks()) {
        ticking.add(link);
      }
    }
  }

  /**
   * To be called after the frames of {@link #work} were written. Returns true if there are more.
   */
  public boolean written() {
    boolean more = false;
    for (AmqpLink link : withWork) {
      more |= link.written();
    }
    withWork.removeIf(link -> !link.isBlocked() && !link.hasEnded());
    return more;
  }

  /** Returns true if {@link #tick} and a step must run each second. */
  public boolean needsTicks() {
    return !withWork.isEmpty() || !ticking.isEmpty() || !temporary.isEmpty();
  }

  public void tick() {
    for (AmqpLink link : ticking) {
      if (!link.hasEnded()) {
        link.tick();
      }
    }
    ticking.removeIf(link -> !link.needsTicks());
    transactions.tick();
    temporary.tick();
  }

  public void checkAccess() {
    active.stream().filter(link -> !link.hasEnded()).forEach(AmqpLink::checkAccess);
  }

  public List<LinkReport> report() {
    return active.stream().filter(link -> !link.hasEnded()).map(AmqpLink::report).toList();
  }

  /** An attach without the own terminus, and then a detach, is the refusal of AMQP. */
  private void refuse(Link link, RestanteException refusal) {
    peer.shared().metrics().refused(refusal.code());
    if (ErrorConditions.mayPass(refusal)) {
      // Clients with failover connect again, but would give up a refused link.
      peer.fail(ErrorConditions.of(ConnectionError.CONNECTION_FORCED, refusal));
      return;
    }
    link.setSource(link instanceof Sender ? null : link.getRemoteSource());
    link.setTarget(link instanceof Sender ? link.getRemoteTarget() : null);
    link.open();
    link.setCondition(ErrorConditions.of(refusal));
    link.close();
  }
}
