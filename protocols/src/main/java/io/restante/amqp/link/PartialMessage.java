package io.restante.amqp.link;

import io.restante.amqp.ConnectionMemory;
import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.resource.SendTargets;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.apache.qpid.proton.amqp.transport.AmqpError;

/**
 * The bytes of the message that a link is receiving. Beyond its first MiB, a message needs a share
 * of the node's memory for large messages. The connection is not read while it waits for that.
 */
final class PartialMessage {
  /** The limit of a connection for incomplete messages that are not large. An envelope fits. */
  private static final int MAX_PARTIAL_BYTES =
      SendTargets.MAX_ENVELOPE_BYTES + ConnectionMemory.LIMIT_BYTES;

  private final PeerConnection peer;
  private final int largest;
  private final boolean mayBeLarge;
  private ByteArrayOutputStream parts = new ByteArrayOutputStream(0);
  private ConnectionMemory.Use use = ConnectionMemory.Use.PARTIAL;
  private long size;
  private long begun;
  private long lastPart;
  private ByteSemaphore.Share share;
  private boolean waits;
  private boolean isShortOfMemory;

  /**
   * Begins a message.
   *
   * @param largest the bytes of a larger message are dropped as they arrive
   * @param mayBeLarge false for an envelope, which counts as a usual message
   */
  PartialMessage(PeerConnection peer, int largest, boolean mayBeLarge) {
    this.mayBeLarge = mayBeLarge;
    this.peer = peer;
    this.largest = largest;
    this.begun = peer.now();
  }

  long size() {
    return size;
  }

  /**
   * Returns true if the message has been incomplete for a time, not counting its wait for memory.
   */
  boolean isOlderThan(Duration time) {
    return !waits && peer.isOver(time, begun);
  }

  boolean hasPausedFor(Duration time) {
    return !waits && peer.isOver(time, lastPart);
  }

  /** Adds a part that is not the last one. */
  void add(byte[] part) {
    size += part.length;
    lastPart = peer.now();
    if (size > largest || isShortOfMemory) {
      drop();
      return;
    }
    parts.writeBytes(part);
    peer.memory().add(use, part.length);
    if (share == null && LargeMessageMemory.isLarge(size) && mayBeLarge) {
      becomeLarge();
    } else if (share != null && !waits && !share.atLeast(size)) {
      onNoMemory();
    } else if (peer.memory().held(ConnectionMemory.Use.PARTIAL) > MAX_PARTIAL_BYTES) {
      peer.fail(
          ErrorConditions.of(
              AmqpError.RESOURCE_LIMIT_EXCEEDED,
              "The incomplete messages of a connection may have at most 5 MiB."));
    }
  }

  /** Adds the last part. Returns all bytes, or nothing if they were dropped. */
  Optional<byte[]> complete(byte[] last) {
    size += last.length;
    if (size > largest || isShortOfMemory) {
      return Optional.empty();
    }
    return Optional.of(
        parts.size() == 0
            ? last
            : ByteBuffer.allocate((int) size).put(parts.toByteArray()).put(last).array());
  }

  /** Returns the share of a complete large message, which the caller must release; or null. */
  ByteSemaphore.Share takeShare() {
    ByteSemaphore.Share taken = share != null && !waits && share.resize(size) ? share : null;
    share = taken == null ? share : null;
    return taken;
  }

  /** Frees all memory. */
  void drop() {
    peer.memory().add(use, -parts.size());
    parts = new ByteArrayOutputStream(0);
    setWaiting(false);
    if (share != null) {
      share.release();
      share = null;
    }
  }

  /**
   * A second large message of a connection must not wait, because the first one can only end if the
   * connection is read. So it takes memory as it grows, and is refused if there is none.
   */
  private void becomeLarge() {
    boolean isSecond = peer.memory().held(ConnectionMemory.Use.LARGE_PARTIAL) > 0;
    peer.memory().add(use, -parts.size());
    use = ConnectionMemory.Use.LARGE_PARTIAL;
    peer.memory().add(use, parts.size());
    ByteSemaphore memory = peer.shared().large().incoming();
    share = isSecond ? memory.withoutWait() : memory.ask(largest);
    if (!isSecond) {
      setWaiting(true);
      peer.call(share::granted, this::onAnswer);
    }
  }

  private void onAnswer(RequestDecision<Void> answer) {
    if (waits) {
      setWaiting(false);
      begun = peer.now();
      lastPart = begun;
      if (answer.refusal() != null) {
        onNoMemory();
      }
    }
  }

  private void onNoMemory() {
    isShortOfMemory = true;
    drop();
  }

  private void setWaiting(boolean wanted) {
    if (waits != wanted) {
      waits = wanted;
      peer.memory().setWaitingForLarge(wanted);
    }
  }
}
