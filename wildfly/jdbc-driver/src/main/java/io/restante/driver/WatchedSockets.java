package io.restante.driver;

import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;
import javax.net.SocketFactory;

/**
 * The socket factory that Connector/J creates by its name. Connector/J does not reveal the socket
 * of a connection, so the thread that connects finds it here.
 */
public final class WatchedSockets extends SocketFactory {

  private static final ThreadLocal<WaitTrackingSocket> LAST = new ThreadLocal<>();

  /** Returns the socket that this thread has created last. */
  static Optional<WaitTrackingSocket> last() {
    return Optional.ofNullable(LAST.get());
  }

  static void forget() {
    LAST.remove();
  }

  @Override
  public Socket createSocket() {
    WaitTrackingSocket socket = new WaitTrackingSocket();
    LAST.set(socket);
    return socket;
  }

  @Override
  public Socket createSocket(String host, int port) throws SocketException {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws SocketException {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws SocketException {
    throw onlyUnconnected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws SocketException {
    throw onlyUnconnected();
  }

  private static SocketException onlyUnconnected() {
    return new SocketException("This factory creates only sockets that are not connected");
  }
}
