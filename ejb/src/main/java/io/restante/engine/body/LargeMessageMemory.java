package io.restante.engine.body;

import io.restante.platform.config.HeapShare;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;

/**
 * Limits the memory that a node uses for messages and events above 1 MiB. Such a message is in
 * memory up to ten times while it is converted and encrypted. So only a few are on their way in
 * each direction, and the others wait. Smaller messages never wait for them (ADR 58).
 */
@ApplicationScoped
public class LargeMessageMemory {
  /** The size of the largest message that is not large. */
  public static final int THRESHOLD_BYTES = 1 << 20;

  /** The longest wait for memory. */
  public static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(30);

  private final ByteSemaphore incoming = newSemaphore(HeapShare.LARGE_INCOMING);
  private final ByteSemaphore outgoing = newSemaphore(HeapShare.LARGE_OUTGOING);

  public static boolean isLarge(long bytes) {
    return bytes > THRESHOLD_BYTES;
  }

  /** Returns a semaphore with the limits of one direction. */
  public static ByteSemaphore newSemaphore(HeapShare share) {
    // A sender that waits may hold the first MiB of its message.
    return new ByteSemaphore(
        share.bytes(), (int) (HeapShare.HTTP.bytes() / THRESHOLD_BYTES), ACQUIRE_TIMEOUT);
  }

  /** Returns the memory for messages that arrive, until they are stored. */
  public ByteSemaphore incoming() {
    return incoming;
  }

  /** Returns the memory for messages that are received, until they have left the node. */
  public ByteSemaphore outgoing() {
    return outgoing;
  }
}
