package io.restante.amqp.socket;

import io.restante.amqp.connection.AmqpConnection;
import io.restante.amqp.connection.AmqpTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.conduits.ConduitStreamSinkChannel;
import org.xnio.conduits.ConduitStreamSourceChannel;

/** Carries an AMQP connection over TCP or TLS. */
final class TcpTransport implements AmqpTransport {
  private final StreamConnection socket;
  private final boolean tls;
  private final Deque<ByteBuffer> unsent = new ArrayDeque<>();
  private volatile AmqpConnection connection;
  private boolean ending;

  TcpTransport(StreamConnection socket, boolean tls) {
    this.socket = socket;
    this.tls = tls;
  }

  /** To be called on the thread of the socket. */
  void serve(AmqpConnection accepted) {
    connection = accepted;
    socket.setCloseListener(closed -> accepted.disconnected());
    socket.getSinkChannel().setWriteListener(sink -> flush());
    socket.getSourceChannel().setReadListener(this::read);
    socket.getSourceChannel().resumeReads();
  }

  @Override
  public String transport() {
    return tls ? "tls" : "tcp";
  }

  @Override
  public void write(ByteBuffer bytes) {
    run(() -> add(bytes));
  }

  @Override
  public void resume() {
    onOwnThread(socket.getSourceChannel()::wakeupReads);
  }

  @Override
  public void shutDown(boolean goingAway) {
    run(this::end);
  }

  @Override
  public void close() {
    onOwnThread(() -> IoUtils.safeClose(socket));
  }

  /** TCP is written at once, which saves a change of threads. TLS has locks of its own. */
  private void run(Runnable writing) {
    if (tls) {
      onOwnThread(writing);
    } else {
      writing.run();
    }
  }

  private void onOwnThread(Runnable task) {
    SocketIo.execute(socket.getIoThread(), task);
  }

  private void read(ConduitStreamSourceChannel source) {
    try {
      SocketIo.Result result = SocketIo.read(source, connection);
      if (result == SocketIo.Result.PAUSED || result == SocketIo.Result.END) {
        source.suspendReads();
      }
      if (result == SocketIo.Result.END) {
        connection.disconnected();
      }
    } catch (IOException lost) {
      fail();
    }
  }

  private synchronized void add(ByteBuffer bytes) {
    unsent.add(bytes);
    flush();
  }

  private synchronized void end() {
    ending = true;
    flush();
  }

  private synchronized void flush() {
    ConduitStreamSinkChannel sink = socket.getSinkChannel();
    try {
      while (!unsent.isEmpty()) {
        int written = sink.write(unsent.peek());
        if (written == 0) {
          break;
        }
        connection.written(written);
        if (!unsent.peek().hasRemaining()) {
          unsent.remove();
        }
      }
      if (ending && unsent.isEmpty()) {
        ending = false;
        sink.shutdownWrites();
      }
      if (!unsent.isEmpty() || !sink.flush()) {
        sink.resumeWrites();
      } else if (sink.isWriteResumed()) {
        sink.suspendWrites();
      }
    } catch (IOException lost) {
      unsent.clear();
      fail();
    }
  }

  private void fail() {
    connection.disconnected();
    close();
  }
}
