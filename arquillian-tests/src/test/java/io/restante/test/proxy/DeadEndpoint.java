package io.restante.test.proxy;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A port on this machine that never answers. No other program can use it until it is closed. */
public record DeadEndpoint(Closeable socket, int port) implements Closeable {
  /** Returns an endpoint that refuses connections. */
  public static DeadEndpoint refusing() throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return new DeadEndpoint(socket, socket.getLocalPort());
  }

  /** Returns an endpoint that accepts connections, and never reads from them. */
  public static DeadEndpoint silent() throws IOException {
    ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    return new DeadEndpoint(socket, socket.getLocalPort());
  }

  public String url() {
    return "http://localhost:" + port + "/restante/v1";
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
