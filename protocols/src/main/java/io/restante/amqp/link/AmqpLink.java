package io.restante.amqp.link;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.lease.LeaseOwner;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.Link;

/**
 * An attached link. It may outlive its connection, until its commands are done.
 *
 * <p>The connection visits a link only after {@link #wake}. So a link uses its own {@link #call}
 * and {@link #later}, which wake it, and not those of the connection.
 */
abstract class AmqpLink implements LeaseOwner {
  /** How long a send or a commit is repeated. */
  static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

  final PeerConnection peer;
  private final Link link;
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private Runnable afterEnd = () -> {};
  private Runnable onWake = () -> {};
  private boolean ended;

  AmqpLink(PeerConnection peer, Link link) {
    this.peer = peer;
    this.link = link;
  }

  abstract void onDelivery(Delivery delivery);

  void onFlow() {}

  /** Starts the commands that are due. Runs in the connection's next step after a wake. */
  abstract void work();

  /** Runs after the frames were written. Returns true if there are more frames. */
  boolean written() {
    return false;
  }

  /**
   * Returns true if the link's work waits for something that does not wake it: memory, a session
   * window or the rate limit. Then each step of the connection visits it.
   */
  boolean isBlocked() {
    return false;
  }

  boolean needsTicks() {
    return false;
  }

  /** Runs about each second while the link {@link #needsTicks}. */
  void tick() {}

  /** Detaches the link if its resource or its grant is gone. Runs about every ten seconds. */
  void checkAccess() {}

  /** Gives back what the link holds. */
  abstract void stop(LinkEndCause cause);

  /** Returns true if no command runs or waits. */
  abstract boolean isIdle();

  abstract LinkReport report();

  @Override
  public final Caller owner() {
    return peer.owner();
  }

  @Override
  public final long now() {
    return peer.now();
  }

  @Override
  public final Executor executor() {
    return task -> peer.executor().execute(waking(task));
  }

  @Override
  public final void later(Duration delay, Runnable task) {
    peer.later(delay, waking(task));
  }

  private Runnable waking(Runnable task) {
    return () -> {
      wake();
      task.run();
    };
  }

  final void onWake(Runnable task) {
    onWake = task;
  }

  /** Notes that the link may have work. To be called on the serial executor. */
  final void wake() {
    if (!done.isDone()) {
      onWake.run();
    }
  }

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
      wake();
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
