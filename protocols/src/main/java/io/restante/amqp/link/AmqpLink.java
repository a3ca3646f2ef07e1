package io.restante.amqp.link;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.protocol.ErrorConditions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.Link;

/** An attached link. It may outlive its connection, until its commands are done. */
abstract class AmqpLink {
  /** How long a send or a commit is repeated. */
  static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

  final PeerConnection peer;
  private final Link link;
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private Runnable afterEnd = () -> {};
  private boolean ended;

  AmqpLink(PeerConnection peer, Link link) {
    this.peer = peer;
    this.link = link;
  }

  abstract void onDelivery(Delivery delivery);

  void onFlow() {}

  /** Starts the commands that are due. Runs after each group of tasks of the serial executor. */
  abstract void work();

  /** Runs after the frames were written. Returns true if there are more frames. */
  boolean written() {
    return false;
  }

  /** Runs about each second. */
  void tick() {}

  /** Gives back what the link holds. */
  abstract void stop(LinkEndCause cause);

  /** Returns true if no command runs or waits. */
  abstract boolean isIdle();

  abstract LinkReport report();

  final Link endpoint() {
    return link;
  }

  final void afterEnd(Runnable task) {
    Runnable earlier = afterEnd;
    afterEnd =
        () -> {
          earlier.run();
          task.run();
        };
  }

  final boolean hasEnded() {
    return ended;
  }

  /** Ends the link. The stage completes on the serial executor, when its commands are done. */
  final CompletableFuture<Void> end(LinkEndCause cause) {
    if (!ended) {
      ended = true;
      peer.shared().metrics().addLinks(-1);
      stop(cause);
    }
    return done;
  }

  /** Returns true if the link has ended and is done. Then it needs no more calls. */
  final boolean finish() {
    if (!ended || !isIdle()) {
      return false;
    }
    afterEnd.run();
    done.complete(null);
    return true;
  }

  /** Ends the link with an error, after the answers that are in flight. */
  final void detach(ErrorCondition error) {
    if (!ended) {
      link.setCondition(error);
      var unused = end(LinkEndCause.CLOSED).thenRun(link::close);
    }
  }

  /**
   * Ends the link because of a refusal.
   *
   * @param isAllowed whether the caller has its grant. Without one, it does not see the resource
   */
  final void detach(RestanteException refusal, BooleanSupplier isAllowed) {
    peer.shared().metrics().refused(refusal.code());
    if (refusal.code() != ErrorCode.NOT_FOUND) {
      detach(ErrorConditions.of(refusal));
    } else if (holds(isAllowed)) {
      detach(
          ErrorConditions.of(
              AmqpError.RESOURCE_DELETED,
              new RestanteException(ErrorCode.NOT_FOUND, "The resource was deleted.")));
    } else {
      detach(
          ErrorConditions.of(
              new RestanteException(ErrorCode.FORBIDDEN, "The grant for this link has ended.")));
    }
  }

  /** Runs a check. Returns its refusal, or null. */
  static RestanteException refusalOf(Runnable check) {
    try {
      check.run();
      return null;
    } catch (RuntimeException failure) {
      return ErrorConditions.refusal(failure);
    }
  }

  /** The grants were read for the refusal, so they can hardly fail now. */
  static boolean holds(BooleanSupplier isAllowed) {
    try {
      return isAllowed.getAsBoolean();
    } catch (RuntimeException unavailable) {
      return false;
    }
  }
}
