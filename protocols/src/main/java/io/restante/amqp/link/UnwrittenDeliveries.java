package io.restante.amqp.link;

import io.restante.amqp.ConnectionMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.qpid.proton.engine.Delivery;

/** Counts the memory of a link's deliveries until proton-j has written them into frames. */
final class UnwrittenDeliveries {
  private final ConnectionMemory memory;
  private final Deque<Delivery> deliveries = new ArrayDeque<>();
  private long bytes;

  /** Frees the share of a large message among the deliveries. Null if there is none. */
  private Runnable freeLarge;

  UnwrittenDeliveries(ConnectionMemory memory) {
    this.memory = memory;
  }

  boolean isEmpty() {
    return deliveries.isEmpty();
  }

  void add(Delivery delivery, int size) {
    deliveries.add(delivery);
    count(bytes + size);
  }

  /** Counts the deliveries as a large message, until all are written. Then runs the task. */
  void holdLarge(Runnable free) {
    long held = bytes;
    count(0);
    Runnable earlier = freeLarge;
    freeLarge =
        earlier == null
            ? free
            : () -> {
              earlier.run();
              free.run();
            };
    count(held);
  }

  /** To be called after the frames were written. */
  void update() {
    while (!deliveries.isEmpty() && !deliveries.peek().isBuffered()) {
      deliveries.remove();
    }
    count(deliveries.stream().mapToLong(Delivery::pending).sum());
    if (deliveries.isEmpty() && freeLarge != null) {
      freeLarge.run();
      freeLarge = null;
    }
  }

  void clear() {
    deliveries.clear();
    update();
  }

  private void count(long present) {
    if (present != bytes) {
      memory.add(
          freeLarge == null ? ConnectionMemory.Use.LEASED : ConnectionMemory.Use.LARGE_LEASED,
          present - bytes);
      bytes = present;
    }
  }
}
