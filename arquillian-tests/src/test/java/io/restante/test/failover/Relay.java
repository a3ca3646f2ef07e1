package io.restante.test.failover;

import io.restante.server.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes TCP connections on to a port on loopback, and fails as a network or a proxy does. */
public final class Relay implements AutoCloseable {

  private final ServerSocket listener;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Link> links = ConcurrentHashMap.newKeySet();
  private final AtomicInteger commitsToCut = new AtomicInteger();
  private volatile CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
  private final AtomicInteger turn = new AtomicInteger();
  private volatile int[] targets = {0};
  private volatile boolean refusing;
  private volatile String watched;
  private volatile Link carrier;
  private final Set<Link> carriers = ConcurrentHashMap.newKeySet();
  private final AtomicInteger heldRequests = new AtomicInteger();
  private volatile CompletableFuture<Void> release = new CompletableFuture<>();
  private volatile boolean unreachable;

  public Relay() throws IOException {
    listener = new ServerSocket(Ports.free(), 200, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  public String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** Sends new connections to the ports, in turn. The open ones stay where they are. */
  public void redirect(int... ports) {
    targets = ports.clone();
  }

  /** Returns the port on which the relay listens. */
  int port() {
    return listener.getLocalPort();
  }

  /** Closes all connections on both sides. */
  public void cut() {
    links.forEach(Link::close);
  }

  /** Closes each open connection when the server next sends on it. The client gets none of that. */
  void cutAnswers() {
    links.forEach(link -> link.cutsAnswer = true);
  }

  /**
   * Closes the connections of the next commits, when the server has answered and the node has not
   * heard it.
   */
  void cutCommits(int number) {
    commitsToCut.set(number);
  }

  /** Notes the connection that next carries a text, for {@link #loseRequest}. */
  public void watch(String text) {
    carriers.clear();
    watched = text;
  }

  /**
   * Closes the watched connection at its next request with a text.
   *
   * @param isDelivered whether only the answer is lost
   */
  public void loseRequest(String text, boolean isDelivered) {
    watched = null;
    carrier.deliversLost = isDelivered;
    carrier.lost = text;
  }

  /**
   * Stops each connection that has carried the watched text, at its next request with a text.
   *
   * @param isDelivered whether the server gets the request, and only its answer is held
   */
  public void holdRequests(String text, boolean isDelivered) {
    watched = null;
    heldRequests.set(0);
    release = new CompletableFuture<>();
    for (Link link : carriers) {
      link.deliversLost = isDelivered;
      link.held = text;
    }
  }

  public int heldRequests() {
    return heldRequests.get();
  }

  /** Closes the held connections at the node. The server keeps their sessions. */
  public void abandonHeld() {
    carriers.stream().filter(link -> link.held != null).forEach(Link::abandon);
  }

  /**
   * Closes the held connections.
   *
   * @param deliversLate whether the server first gets the requests that it has not got
   */
  public void endHeld(boolean deliversLate) {
    if (!deliversLate) {
      carriers.stream().filter(link -> link.held != null).forEach(Link::close);
    }
    release.complete(null);
  }

  boolean hasCutTheCommits() {
    return commitsToCut.get() == 0;
  }

  /** Drops all that the open connections carry, also their end. New connections work. */
  public void silence() {
    links.forEach(link -> link.silent = true);
  }

  /** Lets the buffers of silent connections fill up, until the relay is closed. */
  void stopReading() {
    reading = new CompletableFuture<>();
  }

  /** While it refuses, the relay closes each connection at once, also the open ones. */
  public void setRefusing(boolean value) {
    refusing = value;
    if (value) {
      cut();
    }
  }

  /** While the target is unreachable, new connections are accepted and get no answer. */
  void setUnreachable(boolean value) {
    unreachable = value;
    if (value) {
      silence();
    }
  }

  /** Returns the number of silent connections that one of the two sides still holds. */
  long silentConnections() {
    return links.stream().filter(link -> link.silent).count();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    reading.complete(null);
    release.complete(null);
    cut();
    threads.shutdown();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        new Link(listener.accept()).start();
      } catch (IOException closed) {
        // The condition of the loop decides.
      }
    }
  }

  private final class Link {

    private final Socket node;
    private final Socket server = new Socket();
    private final AtomicInteger openSides = new AtomicInteger(2);
    private volatile boolean silent;
    private volatile boolean cutsAnswer;
    private volatile String lost;
    private volatile boolean deliversLost;
    private volatile String held;
    private volatile boolean holdsAnswer;

    Link(Socket node) {
      this.node = node;
    }

    void start() {
      links.add(this);
      if (refusing) {
        close();
        return;
      }
      try {
        if (unreachable) {
          silent = true;
          openSides.decrementAndGet();
        } else {
          node.setTcpNoDelay(true);
          server.setTcpNoDelay(true);
          int[] ports = targets;
          int target = ports[turn.getAndIncrement() % ports.length];
          server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
          threads.execute(() -> pass(server, node));
        }
        threads.execute(() -> pass(node, server));
      } catch (IOException refused) {
        close();
      }
    }

    private void pass(Socket from, Socket to) {
      byte[] bytes = new byte[16_384];
      try {
        InputStream in = from.getInputStream();
        for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
          if (from.equals(server) && cutsAnswer) {
            break;
          }
          if (from.equals(server) && holdsAnswer) {
            heldRequests.incrementAndGet();
            release.join();
            break;
          }
          if (from.equals(node) && has(bytes, length, held)) {
            holdsAnswer = deliversLost;
            if (!deliversLost) {
              heldRequests.incrementAndGet();
              release.join();
            }
          }
          if (from.equals(node) && isCommit(bytes, length)) {
            cutsAnswer = commitsToCut.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
          }
          if (from.equals(node) && has(bytes, length, watched)) {
            carrier = this;
            carriers.add(this);
          }
          if (from.equals(node) && has(bytes, length, lost)) {
            if (!deliversLost) {
              break;
            }
            cutsAnswer = true;
          }
          if (silent) {
            reading.join();
          } else {
            to.getOutputStream().write(bytes, 0, length);
          }
        }
      } catch (IOException ended) {
        // A reset ends this side, as a close does.
      }
      if (openSides.decrementAndGet() == 0 || !silent) {
        close();
      }
    }

    void abandon() {
      try {
        node.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void close() {
      links.remove(this);
      try {
        node.close();
        server.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static boolean has(byte[] bytes, int length, String text) {
    return text != null && new String(bytes, 0, length, StandardCharsets.ISO_8859_1).contains(text);
  }

  /** A query has four bytes of header, one for its type, and its text. */
  private static boolean isCommit(byte[] bytes, int length) {
    return length == 11 && new String(bytes, 5, 6, StandardCharsets.US_ASCII).equals("COMMIT");
  }
}
