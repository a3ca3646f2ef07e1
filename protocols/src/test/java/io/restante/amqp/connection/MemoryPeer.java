package io.restante.amqp.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.ManualThreads;
import io.restante.amqp.peer.Frames;
import io.restante.amqp.peer.RawPeer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.Transfer;

/** A {@link RawPeer} on a socket in memory. When a call returns, the node has done all it can. */
public final class MemoryPeer extends RawPeer {
  private static final int CHUNK = 16 << 10;
  private static final byte[] HEARTBEAT = {0, 0, 0, 8, 2, 0, 0, 0};
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(20);

  private final ManualThreads threads;
  private final AmqpConnection connection;
  private final Deque<ByteBuffer> toNode = new ArrayDeque<>();
  private final Deque<ByteBuffer> blocked = new ArrayDeque<>();
  private final Deque<ByteBuffer> fromNode = new ArrayDeque<>();
  private boolean reading = true;
  private boolean paused;
  private boolean dropped;
  private boolean shutDown;
  private boolean goingAway;
  private boolean closedByNode;

  MemoryPeer(ManualThreads threads, Function<AmqpTransport, AmqpConnection> accept) {
    this.threads = threads;
    this.connection = accept.apply(new MemoryWire());
  }

  private final class MemoryWire implements AmqpTransport {
    @Override
    public String transport() {
      return "tcp";
    }

    @Override
    public void write(ByteBuffer bytes) {
      threads.point();
      blocked.add(bytes);
      flush();
    }

    @Override
    public void resume() {
      threads.execute(
          () -> {
            paused = false;
            pump();
          });
    }

    @Override
    public void shutDown(boolean nodeStops) {
      assertThat(blocked).as("unwritten bytes at the shutdown").isEmpty();
      shutDown = true;
      goingAway = nodeStops;
    }

    @Override
    public void close() {
      closedByNode = true;
    }
  }

  @Override
  public void write(byte[]... parts) {
    byte[] bytes = Frames.join(parts);
    for (int from = 0; from < bytes.length; from += CHUNK) {
      toNode.add(ByteBuffer.wrap(bytes, from, Math.min(CHUNK, bytes.length - from)));
    }
    pump();
    threads.run();
  }

  @Override
  protected byte[] read(int length) {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      assertThat(fromNode).as("bytes from the node").isNotEmpty();
      ByteBuffer first = fromNode.element();
      int part = Math.min(bytes.remaining(), first.remaining());
      bytes.put(first.slice(first.position(), part));
      if (!first.position(first.position() + part).hasRemaining()) {
        fromNode.remove();
      }
    }
    return bytes.array();
  }

  @Override
  public void close() {
    dropped = true;
    pump();
    threads.run();
  }

  public boolean hasFrames() {
    return !fromNode.isEmpty();
  }

  /** Returns the bodies of all frames that have arrived. */
  public List<Object> frames() {
    List<Object> bodies = new ArrayList<>();
    while (hasFrames()) {
      bodies.add(next());
    }
    return bodies;
  }

  /** Returns the message ids of all transfers that have arrived, and skips other frames. */
  public List<Object> messageIds() {
    List<Object> ids = new ArrayList<>();
    while (hasFrames()) {
      if (next() instanceof Transfer) {
        ids.add(section(Properties.class).getMessageId());
      }
    }
    return ids;
  }

  /** Returns the condition of the close frame, and skips the frames before it. */
  public String closeCondition() {
    return expect(Close.class).getError().getCondition().toString();
  }

  /** Lets time pass, and sends heartbeats so that the connection is not silent. */
  public void stayFor(Duration time) {
    Duration left = time;
    while (left.compareTo(HEARTBEAT_INTERVAL) > 0) {
      write(HEARTBEAT);
      threads.pass(HEARTBEAT_INTERVAL);
      left = left.minus(HEARTBEAT_INTERVAL);
    }
    write(HEARTBEAT);
    threads.pass(left);
  }

  /** Lets the socket accept no more bytes from the node. */
  public void stopReading() {
    reading = false;
  }

  public void readAgain() {
    reading = true;
    flush();
    threads.run();
  }

  /** Returns true if the node does not read the socket. */
  public boolean isPaused() {
    return paused;
  }

  /** Returns true if the client sees the end of the node's bytes. */
  public boolean hasEnded() {
    return shutDown || closedByNode;
  }

  boolean isClosedByNode() {
    return closedByNode;
  }

  boolean isToldToGoAway() {
    return goingAway;
  }

  AmqpConnection connection() {
    return connection;
  }

  /** A paused socket also hides its end, as a real one does. */
  private void pump() {
    while (!paused && !closedByNode && !toNode.isEmpty()) {
      paused = !connection.received(toNode.remove());
    }
    if (dropped && !paused && !closedByNode) {
      connection.disconnected();
    }
  }

  private void flush() {
    while (reading && !blocked.isEmpty()) {
      ByteBuffer bytes = blocked.remove();
      fromNode.add(bytes);
      connection.written(bytes.remaining());
    }
  }
}
