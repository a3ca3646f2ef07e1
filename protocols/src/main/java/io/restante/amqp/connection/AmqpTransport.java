package io.restante.amqp.connection;

import java.nio.ByteBuffer;

/**
 * Carries the bytes of one AMQP connection over TCP, TLS or WebSocket. Any thread may call it, and
 * no method waits.
 */
public interface AmqpTransport {
  /** Returns {@code websocket}, {@code tcp} or {@code tls}. */
  String transport();

  /** Sends bytes after the earlier ones. Reports them to {@link AmqpConnection#written}. */
  void write(ByteBuffer bytes);

  /** Reads again, after {@link AmqpConnection#received} has returned false. */
  void resume();

  /**
   * Tells the client that no more bytes follow. All earlier ones are written.
   *
   * @param goingAway whether the node stops serving
   */
  void shutDown(boolean goingAway);

  void close();
}
