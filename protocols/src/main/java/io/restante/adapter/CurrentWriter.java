package io.restante.adapter;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Identifies the writer of the current thread's sends. The commits of one writer keep their order.
 *
 * <p>Usually the writer is the thread. But MDBs share their threads. So during a delivery, the
 * writer is the MDB if it has one slot, and otherwise the delivery.
 */
final class CurrentWriter {
  private static final ThreadLocal<String> OF_DELIVERY = new ThreadLocal<>();
  private static final AtomicLong DELIVERIES = new AtomicLong();

  private CurrentWriter() {}

  static void beginDelivery(String source, boolean hasOneSlot) {
    OF_DELIVERY.set(hasOneSlot ? "slot " + source : "delivery " + DELIVERIES.incrementAndGet());
  }

  static void endDelivery() {
    OF_DELIVERY.remove();
  }

  static String current() {
    String ofDelivery = OF_DELIVERY.get();
    return ofDelivery == null ? "thread " + Thread.currentThread().getId() : ofDelivery;
  }
}
