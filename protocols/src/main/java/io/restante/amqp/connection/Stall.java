package io.restante.amqp.connection;

import io.restante.amqp.Memory;
import io.restante.amqp.link.Shared;
import java.time.Duration;

/**
 * Decides when a client that does not read loses its connection. A closed session window is a
 * client's right, as long as the node can afford it. The times are those of {@link Peer#now}.
 */
final class Stall {
  /** The limit for a client that does not read, while the node has no memory for others. */
  private static final Duration SHORT = Duration.ofSeconds(5);

  private final Memory memory;
  private final Shared shared;

  /** When the connection last had no large message to write. Only its strand uses this. */
  private long withoutLarge;

  private volatile long lastProgress;

  Stall(Memory memory, Shared shared, long now) {
    this.memory = memory;
    this.shared = shared;
    this.lastProgress = now;
  }

  /** Notes that the socket has accepted bytes, or had none to write. Any thread may call this. */
  void progress(long now) {
    lastProgress = now;
  }

  void afterStep(long now) {
    if (memory.held(Memory.Use.LARGE_LEASED) == 0) {
      withoutLarge = now;
    }
  }

  boolean isTooLong(long now) {
    long idle = shared.config().idle().toNanos();
    long silent = now - lastProgress;
    if (memory.held(Memory.Use.LARGE_LEASED) > 0 && shared.large().outgoing().hasWaiting()) {
      long withLarge = now - withoutLarge;
      return withLarge >= SHORT.toNanos() && (silent >= SHORT.toNanos() || withLarge >= idle);
    }
    long unsent = memory.held(Memory.Use.OUTPUT);
    return memory.isShortOfOutput()
        ? unsent + memory.held(Memory.Use.LEASED) > 0 && silent >= SHORT.toNanos()
        : unsent > 0 && silent >= idle;
  }
}
