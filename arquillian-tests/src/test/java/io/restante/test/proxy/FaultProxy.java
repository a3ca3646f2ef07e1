package io.restante.test.proxy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An HTTP proxy on this machine that applies a {@link Fault} to each request: {@code
 * FaultProxy.to(baseUri).next(Fault.CUT_AFTER_ANSWER)}. It reads requests and answers completely,
 * so it does not support event streams. If the server is down, the proxy cuts the connection.
 */
public final class FaultProxy implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Fault> next = new ConcurrentLinkedQueue<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final HttpServer listener;
  private final URI server;
  private volatile Fault usual = Fault.NONE;

  private FaultProxy(HttpServer listener, URI server) throws IOException {
    this.listener = listener;
    this.server = server;
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    listener.setExecutor(threads);
    listener.createContext("/", this::handle);
    listener.start();
  }

  /** Starts a proxy without TLS. */
  public static FaultProxy to(URI server) throws IOException {
    return new FaultProxy(HttpServer.create(), server);
  }

  /** Starts a proxy with TLS: see {@link TestCertificate#serving}. */
  public static FaultProxy to(URI server, HttpsConfigurator tls) throws IOException {
    HttpsServer listener = HttpsServer.create();
    listener.setHttpsConfigurator(tls);
    return new FaultProxy(listener, server);
  }

  /** Returns the URI that clients use instead of that of the server. */
  public URI uri() {
    String scheme = listener instanceof HttpsServer ? "https" : "http";
    return URI.create(
        scheme + "://localhost:" + listener.getAddress().getPort() + server.getPath());
  }

  /** Applies each fault to one of the next requests, in this order. */
  public void next(Fault... faults) {
    next.addAll(List.of(faults));
  }

  /** Applies the fault to all requests for which {@link #next} has set none. */
  public void always(Fault fault) {
    usual = fault;
  }

  /** Returns the faults of {@link #next} that still wait for a request. */
  public List<Fault> unusedFaults() {
    return List.copyOf(next);
  }

  /** Returns the number of requests that have arrived. */
  public int requests() {
    return requests.get();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Fault fault = Objects.requireNonNullElse(next.poll(), usual);
      requests.incrementAndGet();
      fault.apply(new ProxiedRequest(exchange, server));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    listener.stop(0);
    threads.shutdownNow();
  }
}
