package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.peer.Frames;
import io.restante.amqp.peer.RawPeer;
import io.restante.test.harness.TestServer;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;

/** A {@link RawPeer} on a TCP connection to the test server. */
public final class SocketPeer extends RawPeer {
  private static final int WAIT_MILLIS = 20_000;

  private final Socket socket = new Socket();
  private final DataInputStream input;

  public SocketPeer() throws IOException {
    // A small buffer lets the server notice soon if this peer does not read.
    socket.setReceiveBufferSize(16 << 10);
    socket.connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), TestServer.amqpPort()),
        WAIT_MILLIS);
    socket.setSoTimeout(WAIT_MILLIS);
    socket.setTcpNoDelay(true);
    input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /** Returns a peer with an open connection, and a session on channel 0. */
  static SocketPeer open(String token) throws IOException {
    SocketPeer peer = new SocketPeer();
    peer.start(token);
    return peer;
  }

  @Override
  public void write(byte[]... parts) {
    try {
      socket.getOutputStream().write(Frames.join(parts));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected byte[] read(int length) {
    try {
      byte[] bytes = new byte[length];
      input.readFully(bytes);
      return bytes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads until the server has closed the socket. Fails if that takes 20 seconds. */
  void awaitEnd() throws IOException {
    try {
      input.transferTo(OutputStream.nullOutputStream());
    } catch (SocketException reset) {
      assertThat(reset).hasMessageContaining("reset");
    }
  }

  void endOutput() throws IOException {
    socket.shutdownOutput();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
