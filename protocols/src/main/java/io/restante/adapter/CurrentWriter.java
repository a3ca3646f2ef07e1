package io.restante.adapter;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Identifies the writer of the current thread's sends. The commits of one writer keep their order.
 *
 * <p>Usually the writer is the thread. But MDBs share their threads. So during a delivery, the
 * writer is the MDB if it has one slot, and otherwise the delivery.
 */
final class CurrentWriter {
  private static final ThreadLocal<OfDelivery> OF_DELIVERY = new ThreadLocal<>();
  private static final AtomicLong DELIVERIES = new AtomicLong();

  private record OfDelivery(String writer, CompletableFuture<Void> batchEnd) {}

  private CurrentWriter() {}

  static void beginDelivery(String source, boolean hasOneSlot, CompletableFuture<Void> batchEnd) {
    String writer = hasOneSlot ? "slot " + source : "delivery " + DELIVERIES.incrementAndGet();
    OF_DELIVERY.set(new OfDelivery(writer, batchEnd));
  }

  static void endDelivery() {
    OF_DELIVERY.remove();
  }

  static String current() {
    OfDelivery ofDelivery = OF_DELIVERY.get();
    return ofDelivery == null ? "thread " + Thread.currentThread().threadId() : ofDelivery.writer();
  }

  /** Returns the end of the {@linkplain DeliveryBatches batch} of the current delivery. */
  static CompletableFuture<Void> batchEnd() {
    OfDelivery ofDelivery = OF_DELIVERY.get();
    return ofDelivery == null ? CompletableFuture.completedFuture(null) : ofDelivery.batchEnd();
  }
}
