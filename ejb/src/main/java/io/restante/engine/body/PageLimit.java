package io.restante.engine.body;

import io.restante.queue.ReceiveRequest;

/**
 * The bytes that one receive from a queue or a group may lease.
 *
 * @param memory the bytes of the page for which the caller has memory. Without enough of it, the
 *     page has no {@linkplain LargeMessageMemory large} message
 */
public record PageLimit(ReceiveRequest request, int memory) {
  /** The memory of a caller that does not ask for any, because it runs on its own thread. */
  public static final int OWN_MEMORY = Integer.MAX_VALUE;

  /**
   * The memory of a slow receive, which runs in the pipeline of large commands so that it delays no
   * small command. It needs no share of {@link LargeMessageMemory}, and fits no large message.
   */
  public static final int SLOW_RECEIVE = LargeMessageMemory.THRESHOLD_BYTES;

  /** A worker reads and decrypts such a page in about 50 ms. */
  private static final int MAX_QUICK_BYTES = 2 << 20;

  /** Returns true if the receive shares its worker with small commands, and can be repeated. */
  public boolean mustBeQuick() {
    return memory == 0;
  }

  /** Returns true if a page of about this size must be repeated as a {@link #SLOW_RECEIVE}. */
  public boolean isTooSlow(long expectedBytes) {
    return mustBeQuick() && Math.min(expectedBytes, request.maxBytes()) > MAX_QUICK_BYTES;
  }

  /** Returns true if a message fits behind those that the page has. */
  public boolean fits(long used, int bytes) {
    return isAllowed(used, bytes) && (!LargeMessageMemory.isLarge(bytes) || used + bytes <= memory);
  }

  /** Returns true if a first message that does not fit would fit with more memory. */
  public boolean lacksMemoryFor(int bytes) {
    return isAllowed(0, bytes);
  }

  /**
   * Returns the memory without which a receive has got nothing, or 0.
   *
   * @param neededBytes the size of the first message if it has not fitted, or {@link
   *     #SLOW_RECEIVE}, or null
   */
  public static int missingMemory(ReceiveRequest request, boolean postponed, Integer neededBytes) {
    if (!postponed || neededBytes == null) {
      return 0;
    }
    return neededBytes == SLOW_RECEIVE ? SLOW_RECEIVE : Math.max(request.maxBytes(), neededBytes);
  }

  /** Returns true if the receive is slow, or has memory for a large message from the node. */
  public boolean isLarge() {
    return memory > 0 && memory != OWN_MEMORY;
  }

  private boolean isAllowed(long used, int bytes) {
    return used + bytes <= request.maxBytes() || (used == 0 && request.allowsLarger());
  }
}
