package io.restante.amqp.socket;

import io.restante.amqp.connection.AmqpConnection;
import io.restante.amqp.connection.AmqpTransport;
import io.undertow.websockets.core.AbstractReceiveListener;
import io.undertow.websockets.core.BufferedBinaryMessage;
import io.undertow.websockets.core.CloseMessage;
import io.undertow.websockets.core.StreamSourceFrameChannel;
import io.undertow.websockets.core.WebSocketCallback;
import io.undertow.websockets.core.WebSocketChannel;
import io.undertow.websockets.core.WebSockets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.xnio.IoUtils;

/**
 * Carries an AMQP connection over WebSocket. Its binary messages are one stream of bytes, so none
 * is held whole.
 */
final class WebSocketTransport extends AbstractReceiveListener implements AmqpTransport {
  /** A client that sends more pings without reading the answers is disconnected. */
  private static final int MAX_UNSENT_PONGS = 100;

  private final WebSocketChannel channel;

  /** A message may begin before the thread has read the end of the one before. */
  private final Deque<StreamSourceFrameChannel> messages = new ArrayDeque<>();

  private final AtomicInteger unsentPongs = new AtomicInteger();
  private volatile AmqpConnection connection;
  private boolean paused;

  WebSocketTransport(WebSocketChannel channel) {
    this.channel = channel;
  }

  void serve(AmqpConnection accepted) {
    connection = accepted;
    channel.addCloseTask(closed -> accepted.disconnected());
    channel.getReceiveSetter().set(this);
    channel.resumeReceives();
  }

  @Override
  public String transport() {
    return "websocket";
  }

  @Override
  public void write(ByteBuffer bytes) {
    int length = bytes.remaining();
    WebSockets.sendBinary(bytes, channel, then(() -> connection.written(length)));
  }

  @Override
  public void resume() {
    SocketIo.execute(
        channel.getIoThread(),
        () -> {
          paused = false;
          read();
          if (!paused) {
            channel.resumeReceives();
          }
        });
  }

  @Override
  public void shutDown(boolean goingAway) {
    WebSockets.sendClose(
        goingAway ? CloseMessage.GOING_AWAY : CloseMessage.NORMAL_CLOSURE, "", channel, null);
  }

  @Override
  public void close() {
    SocketIo.execute(channel.getIoThread(), () -> IoUtils.safeClose(channel));
  }

  @Override
  protected void onBinary(WebSocketChannel same, StreamSourceFrameChannel message) {
    message.getReadSetter().set(readable -> read());
    messages.add(message);
    read();
  }

  @Override
  protected void onText(WebSocketChannel same, StreamSourceFrameChannel message) {
    close();
  }

  @Override
  @SuppressWarnings("deprecation") // Undertow's type for the data of a message.
  protected void onFullPingMessage(WebSocketChannel same, BufferedBinaryMessage ping) {
    var data = ping.getData();
    ByteBuffer copy = WebSockets.mergeBuffers(data.getResource());
    data.free();
    if (unsentPongs.incrementAndGet() > MAX_UNSENT_PONGS) {
      close();
    } else {
      WebSockets.sendPong(copy, channel, then(unsentPongs::decrementAndGet));
    }
  }

  private void read() {
    try {
      while (!paused && !messages.isEmpty()) {
        StreamSourceFrameChannel message = messages.peek();
        SocketIo.Result result = SocketIo.read(message, connection);
        if (result == SocketIo.Result.EMPTY) {
          message.resumeReads();
          return;
        } else if (result == SocketIo.Result.PAUSED) {
          paused = true;
          message.suspendReads();
          channel.suspendReceives();
        } else {
          messages.remove();
        }
      }
    } catch (IOException lost) {
      close();
    }
  }

  private WebSocketCallback<Void> then(Runnable sent) {
    return new WebSocketCallback<>() {
      @Override
      public void complete(WebSocketChannel same, Void context) {
        sent.run();
      }

      @Override
      public void onError(WebSocketChannel same, Void context, Throwable lost) {
        close();
      }
    };
  }
}
