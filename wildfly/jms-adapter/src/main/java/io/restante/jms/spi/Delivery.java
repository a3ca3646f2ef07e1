package io.restante.jms.spi;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A leased message. The first call of {@code acknowledge}, {@code finish} or {@code release}
 * counts.
 */
public interface Delivery {

  /**
   * Why a delivery to a bean was not committed.
   *
   * @param text has no part of a message
   * @param isReleased whether Restante has caused it, so that the attempt does not count
   * @param isPostponed whether a target has refused for now. The attempt does not count, and the
   *     message comes again after a delay
   */
  record Failure(String text, boolean isReleased, boolean isPostponed) {
    public Failure(String text, boolean isReleased) {
      this(text, isReleased, false);
    }
  }

  byte[] message();

  /**
   * Acknowledges the message with the commit of the thread's transaction, and nacks it after a
   * rollback. Without a transaction, acknowledges it at once.
   */
  void acknowledge();

  /**
   * Adds the acknowledgement to the thread's transaction, if it has one. {@link #finish} follows.
   *
   * @param onTimeout runs on another thread if the server rolls back while the bean still works
   */
  void join(Runnable onTimeout);

  /**
   * Ends the delivery to a bean, after its transaction. Without a transaction and a failure,
   * acknowledges the message.
   *
   * @param ofBean what the bean has thrown, or null
   * @param ofCommit what the commit has thrown, or null
   */
  Optional<Failure> finish(Throwable ofBean, Throwable ofCommit);

  /** Does {@link #finish} for a bean that needs no order. So the message may be postponed. */
  Optional<Failure> finishInAnyOrder(Throwable ofBean, Throwable ofCommit);

  /** Runs the whole delivery to a bean in a span, if the server has traces. */
  Optional<Failure> traced(Supplier<Optional<Failure>> call);

  /** Returns the path that the commit has taken, after {@link #finish}. */
  Optional<String> commitPath();

  /** Returns the message to its place. The attempt does not count. Does not wait. */
  void release();
}
