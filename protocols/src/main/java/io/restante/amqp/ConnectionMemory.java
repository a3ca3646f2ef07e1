package io.restante.amqp;

import io.restante.platform.config.MemoryBudget;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Counts the bytes that one connection holds, for backpressure. The counts decide whether its
 * socket is read, and whether messages are leased for it. Any thread may use this.
 */
public final class ConnectionMemory {
  /** The usual limit of a connection, in each direction. One message may exceed it. */
  public static final int LIMIT_BYTES = 1 << 20;

  /** A connection with less input is read even if the node has no memory left. */
  private static final int GUARANTEED_INPUT_BYTES = 32 << 10;

  /** The purposes of bytes. */
  public enum Use {
    /** Received, and not yet stored or refused. */
    INPUT,
    /** The first parts of messages. Only more input frees them. */
    PARTIAL,
    /** Leased, and not yet in frames. */
    LEASED,
    /** Frames that the socket has not accepted. */
    OUTPUT,
    /**
     * The first parts of large messages. {@link io.restante.engine.body.LargeMessageMemory} limits
     * this use and the next two.
     */
    LARGE_PARTIAL,
    /** Large messages that are received, and not yet stored or refused. */
    LARGE_INPUT,
    /** Large messages that are leased, and not yet in frames. */
    LARGE_LEASED
  }

  /**
   * The memory of a node. Each direction has its own half, so that senders cannot stop receivers.
   *
   * @param large only counts
   * @param finisher the one connection that may complete its message if the input is used up.
   *     Otherwise all could wait for each other
   * @param outputOfPrincipals the bytes of each principal that holds output
   */
  public record NodeMemory(
      MemoryBudget input,
      MemoryBudget output,
      MemoryBudget large,
      AtomicReference<ConnectionMemory> finisher,
      ConcurrentMap<String, Long> outputOfPrincipals) {
    public NodeMemory(long bytes) {
      this(
          new MemoryBudget(bytes / 2),
          new MemoryBudget(bytes / 2),
          new MemoryBudget(Long.MAX_VALUE),
          new AtomicReference<>(),
          new ConcurrentHashMap<>());
    }

    public long used() {
      return input.used() + output.used() + large.used();
    }
  }

  private final NodeMemory node;
  private final Map<Use, Long> held = new EnumMap<>(Use.class);
  private int readLimit = AmqpConfig.MAX_LOGIN_FRAME_BYTES;
  private String principal;
  private boolean closed;
  private boolean waitsForLarge;

  public ConnectionMemory(NodeMemory node) {
    this.node = node;
  }

  public synchronized void loggedIn(String principalId) {
    readLimit = LIMIT_BYTES;
    principal = principalId;
    addToPrincipal(held(Use.OUTPUT));
  }

  /** Counts bytes. A negative number frees them. */
  public synchronized void add(Use use, long bytes) {
    if (closed) {
      return;
    }
    long now = held.merge(use, bytes, Long::sum);
    if (use == Use.INPUT || use == Use.PARTIAL) {
      node.input().add(bytes);
    } else if (use == Use.LEASED || use == Use.OUTPUT) {
      node.output().add(bytes);
      addToPrincipal(bytes);
    } else {
      node.large().add(bytes);
    }
    if (use == Use.PARTIAL && now == 0) {
      node.finisher().compareAndSet(this, null);
    }
  }

  public synchronized long held(Use use) {
    return held.getOrDefault(use, 0L);
  }

  /** Leased messages do not count here: they may wait for a frame that opens the session window. */
  public synchronized boolean mayRead() {
    long input = held(Use.INPUT);
    if (waitsForLarge || input + held(Use.OUTPUT) > readLimit) {
      return false;
    }
    if (!node.input().isUsedUp() || input + held(Use.PARTIAL) < GUARANTEED_INPUT_BYTES) {
      return true;
    }
    return held(Use.PARTIAL) > 0
        && equals(node.finisher().updateAndGet(other -> other == null ? this : other));
  }

  /** Stops reading while a large message waits for its memory. */
  public synchronized void setWaitingForLarge(boolean waits) {
    waitsForLarge = waits;
  }

  /** Returns false while the frames of a large message would take the output of smaller ones. */
  public synchronized boolean mayWrite() {
    return held(Use.LARGE_LEASED) == 0 || held(Use.OUTPUT) < LIMIT_BYTES / 2;
  }

  public synchronized boolean mayLease() {
    return held(Use.LEASED) + held(Use.OUTPUT) < LIMIT_BYTES
        && held(Use.LARGE_LEASED) == 0
        && !isShortOfOutput();
  }

  /**
   * A principal gets half of the output. Otherwise its next receiver could take the bytes of each
   * one that is closed, before a receiver of another principal.
   */
  public synchronized boolean isShortOfOutput() {
    return node.output().isUsedUp()
        || (principal != null
            && node.outputOfPrincipals().getOrDefault(principal, 0L) >= node.output().limit() / 2);
  }

  /** Frees all bytes. Later changes are ignored. */
  public synchronized void close() {
    for (Use use : Use.values()) {
      add(use, -held(use));
    }
    closed = true;
  }

  private void addToPrincipal(long bytes) {
    if (principal != null && bytes != 0) {
      node.outputOfPrincipals()
          .merge(principal, bytes, (before, more) -> before + more == 0 ? null : before + more);
    }
  }
}
