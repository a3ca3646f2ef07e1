package io.restante.amqp.connection;

import io.restante.amqp.ConnectionMemory;
import io.restante.amqp.link.LinkServices;
import java.time.Duration;

/**
 * Decides when a client that does not read loses its connection. A closed session window is a
 * client's right, as long as the node can afford it. The times are those of {@link
 * io.restante.amqp.link.PeerConnection#now}.
 */
final class StallDetector {
  /** The limit for a client that does not read, while the node has no memory for others. */
  private static final Duration LOW_MEMORY_TIMEOUT = Duration.ofSeconds(5);

  private final ConnectionMemory memory;
  private final LinkServices shared;

  /** When the connection last had no large message to write. Only its serial executor uses this. */
  private long withoutLarge;

  private volatile long lastProgress;

  StallDetector(ConnectionMemory memory, LinkServices shared, long now) {
    this.memory = memory;
    this.shared = shared;
    this.lastProgress = now;
  }

  /** Notes that the socket has accepted bytes, or had none to write. Any thread may call this. */
  void progress(long now) {
    lastProgress = now;
  }

  void afterStep(long now) {
    if (memory.held(ConnectionMemory.Use.LARGE_LEASED) == 0) {
      withoutLarge = now;
    }
  }

  boolean isTooLong(long now) {
    long idle = shared.config().idle().toNanos();
    long silent = now - lastProgress;
    if (memory.held(ConnectionMemory.Use.LARGE_LEASED) > 0
        && shared.large().outgoing().hasWaiting()) {
      long withLarge = now - withoutLarge;
      return withLarge >= LOW_MEMORY_TIMEOUT.toNanos()
          && (silent >= LOW_MEMORY_TIMEOUT.toNanos() || withLarge >= idle);
    }
    long unsent = memory.held(ConnectionMemory.Use.OUTPUT);
    return memory.isShortOfOutput()
        ? unsent + memory.held(ConnectionMemory.Use.LEASED) > 0
            && silent >= LOW_MEMORY_TIMEOUT.toNanos()
        : unsent > 0 && silent >= idle;
  }
}
