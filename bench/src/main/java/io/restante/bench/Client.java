package io.restante.bench;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** A client of a system under load. Each client has its own thread. */
public interface Client extends AutoCloseable {
  /** The result of {@link #work} if there is nothing left to do. */
  int NOTHING_LEFT = -1;

  /**
   * Does one unit of work.
   *
   * @return the number of messages, or {@link #NOTHING_LEFT}, after which the client is not called
   *     again
   */
  int work();

  @Override
  void close();

  /** Returns a client whose two methods are the given ones. */
  static Client of(IntSupplier work, Runnable close) {
    return new Client() {
      @Override
      public int work() {
        return work.getAsInt();
      }

      @Override
      public void close() {
        close.run();
      }
    };
  }

  /** Returns the same client, which stops when the condition is false. */
  static Client whileTrue(BooleanSupplier condition, Client client) {
    return of(() -> condition.getAsBoolean() ? client.work() : NOTHING_LEFT, client::close);
  }

  /** Returns the same client, which stops when a count is used up. Clients may share the count. */
  static Client times(AtomicInteger left, Client client) {
    return whileTrue(() -> left.getAndDecrement() > 0, client);
  }
}
