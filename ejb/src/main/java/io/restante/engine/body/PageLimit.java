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
   * @param neededBytes the size of the first message if it has not fitted, else null
   */
  public static int missingMemory(ReceiveRequest request, boolean postponed, Integer neededBytes) {
    return postponed && neededBytes != null ? Math.max(request.maxBytes(), neededBytes) : 0;
  }

  /** Returns true if the page has memory for a large message from the node. */
  public boolean isLarge() {
    return memory > 0 && memory != OWN_MEMORY;
  }

  private boolean isAllowed(long used, int bytes) {
    return used + bytes <= request.maxBytes() || (used == 0 && request.allowsLarger());
  }
}
