package io.restante.amqp.socket;

import io.restante.amqp.connection.AmqpConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jboss.logging.Logger;

/**
 * Reads from a socket, and runs tasks on its I/O thread, for {@link TcpTransport} and {@link
 * WebSocketTransport}.
 */
final class SocketIo {
  private static final Logger LOG = Logger.getLogger("io.restante.amqp.socket.Chunks");
  private static final int BUFFER_BYTES = 16 << 10;

  /** A buffer of the JDK does not keep the classes of an undeployed EAR in the server's threads. */
  private static final ThreadLocal<ByteBuffer> BUFFER = new ThreadLocal<>();

  /** The reason why a read has ended. */
  enum Result {
    EMPTY,
    PAUSED,
    END
  }

  private SocketIo() {}

  /** Passes the available bytes to a connection, as long as it has room. */
  static Result read(ReadableByteChannel source, AmqpConnection connection) throws IOException {
    ByteBuffer buffer = BUFFER.get();
    if (buffer == null) {
      buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
      BUFFER.set(buffer);
    }
    while (true) {
      int length = source.read(buffer.clear());
      if (length <= 0) {
        return length == 0 ? Result.EMPTY : Result.END;
      }
      if (!connection.received(ByteBuffer.allocate(length).put(buffer.flip()).flip())) {
        return Result.PAUSED;
      }
    }
  }

  /** Runs a task on the thread of a socket. If that has ended, the socket is closed already. */
  static void execute(Executor thread, Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException stopped) {
      LOG.debug("The thread of a socket has ended.", stopped);
    }
  }
}
