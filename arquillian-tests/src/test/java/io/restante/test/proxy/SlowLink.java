package io.restante.test.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A link to a server on this machine, whose connections share one bandwidth in each direction.
 *
 * <p>Unlike a {@link FaultProxy}, it passes on single packets. So a server gets only a part of a
 * request that its client abandons.
 */
public final class SlowLink implements AutoCloseable {
  private static final int PACKET_BYTES = 500;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final URI server;
  private final Direction up;
  private final Direction down;

  public SlowLink(URI server, int bitsPerSecond) throws IOException {
    this.server = server;
    this.up = new Direction(bitsPerSecond);
    this.down = new Direction(bitsPerSecond);
    threads.execute(this::accept);
  }

  /** Returns the URI that clients use instead of that of the server. */
  public URI uri() {
    return URI.create("http://localhost:" + listener.getLocalPort() + server.getPath());
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        sockets.add(client);
        Socket node = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        sockets.add(node);
        threads.execute(() -> pass(client, node, up));
        threads.execute(() -> pass(node, client, down));
      } catch (IOException closed) {
        // The condition of the loop decides.
      }
    }
  }

  private static void pass(Socket from, Socket to, Direction direction) {
    byte[] packet = new byte[PACKET_BYTES];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      for (int length = in.read(packet); length >= 0; length = in.read(packet)) {
        TimeUnit.NANOSECONDS.sleep(direction.reserve(length));
        to.getOutputStream().write(packet, 0, length);
      }
    } catch (IOException ended) {
      // A reset ends the connection, as a close does.
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private static final class Direction {
    private final int bitsPerSecond;
    private long freeAt = System.nanoTime();

    Direction(int bitsPerSecond) {
      this.bitsPerSecond = bitsPerSecond;
    }

    /** Queues a packet, and returns the nanoseconds until it has arrived. */
    synchronized long reserve(int bytes) {
      long now = System.nanoTime();
      long wait = Math.max(0, freeAt - now) + TimeUnit.SECONDS.toNanos(8L * bytes) / bitsPerSecond;
      freeAt = now + wait;
      return wait;
    }
  }
}
