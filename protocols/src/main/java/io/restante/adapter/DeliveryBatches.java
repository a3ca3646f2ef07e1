package io.restante.adapter;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tracks the messages that one receive of an MDB has leased together, so that their sends also
 * reach waiting consumers together. Otherwise each message of a busy chain of MDBs would cost two
 * more transactions: one that completes its commit, and one that leases it for the next MDB.
 *
 * <p>A batch never ends if prefetched messages follow it. The engine then completes its commits
 * with a later batch, or by a timer. So no message depends on this state.
 */
final class DeliveryBatches {
  /** A lightly loaded MDB gets fewer messages at once, and none of them waits for another. */
  static final int MIN_BATCH_SIZE = 4;

  private final AtomicInteger notBegun = new AtomicInteger();

  /** Adds the messages of one receive. Each of them must call {@link Batch#member}. */
  Batch add(int messages) {
    notBegun.addAndGet(messages);
    return new Batch(messages);
  }

  /** The messages of one receive. */
  final class Batch {
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final AtomicInteger unsettled;

    private Batch(int messages) {
      unsettled = new AtomicInteger(messages);
      if (messages < MIN_BATCH_SIZE) {
        end.complete(null);
      }
    }

    Member member() {
      return new Member();
    }

    /** One message of the batch. */
    final class Member {
      private final AtomicBoolean hasBegun = new AtomicBoolean();

      /** Notes that the MDB has the message. Returns the end of its batch. */
      CompletableFuture<Void> begin() {
        if (!hasBegun.getAndSet(true)) {
          notBegun.decrementAndGet();
        }
        return end;
      }

      /** Notes that the message is acknowledged, has failed, or is released. */
      void settled() {
        var unused = begin();
        if (unsettled.decrementAndGet() == 0 && notBegun.get() == 0) {
          end.complete(null);
        }
      }
    }
  }
}
