package io.restante.bench.fleet;

import io.restante.bench.Client;
import io.restante.bench.Figures;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * The first minute of a node. Each device has one envelope, and connects as soon as the restarted
 * node is ready. It gets the envelope in its stream, and acknowledges it on a second connection.
 */
final class RestartRound {
  private static final int PROBES_PER_SECOND = 5;
  private static final int SUBMITTERS = 16;
  private static final int MAX_ATTEMPTS = 20;
  private static final Duration RETRY = Duration.ofSeconds(3);

  private final Fleet fleet;
  private final Servers servers;
  private final TrustManagerFactory trust;
  private final List<String> ids =
      IntStream.range(0, Fleet.DEVICES).mapToObj(_ -> RestSystem.newId()).toList();
  private final Queue<HttpConnection> streams = new ConcurrentLinkedQueue<>();
  private final AtomicInteger requests = new AtomicInteger();

  RestartRound(Fleet fleet, boolean hasTls) {
    this.fleet = fleet;
    this.servers = fleet.servers();
    this.trust = hasTls ? NodeCertificate.trust() : null;
  }

  /** Leaves the fleet without streams. */
  void measure(Figures figures, String name) {
    fleet.connectToOneNode(0, 0);
    submit();
    long stopped = System.nanoTime();
    servers.wildFly().restart().awaitReady();
    long start = System.nanoTime();
    Servers.Cpu before = servers.cpu();
    List<CompletableFuture<Long>> devices =
        IntStream.range(0, Fleet.DEVICES)
            .mapToObj(
                device ->
                    CompletableFuture.supplyAsync(
                        () -> receive(device), Thread::startVirtualThread))
            .toList();
    CompletableFuture<Void> all =
        CompletableFuture.allOf(devices.toArray(CompletableFuture[]::new));
    Client probe = Client.whileTrue(() -> !all.isDone(), Client.of(this::failedProbes, () -> {}));
    Load probes = Load.paced(1, Duration.ofHours(1), PROBES_PER_SECOND, _ -> probe);
    Servers.Cpu cpu = servers.cpu().since(before);
    LongSummaryStatistics ends =
        devices.stream().mapToLong(CompletableFuture::join).summaryStatistics();
    streams.forEach(HttpConnection::close);
    fleet.deliveries().addUntracked(Fleet.DEVICES);

    figures.add(name + ".restartMillis", (start - stopped) / 1e6);
    figures.add(name + ".firstMillis", (ends.getMin() - start) / 1e6);
    figures.add(name + ".allMillis", (ends.getMax() - start) / 1e6);
    figures.add(name + ".cpuMicrosServer", cpu.server().toNanos() / 1e3 / Fleet.DEVICES);
    figures.add(name + ".cpuMicrosDriver", cpu.driver().toNanos() / 1e3 / Fleet.DEVICES);
    figures.add(name + ".retries", requests.get() - 2.0 * Fleet.DEVICES);
    figures.add(name + ".failedProbes", (double) probes.messages());
    figures.add(name + ".slowestProbeMillis", probes.micros().getMaxValue() / 1e3);
  }

  private void submit() {
    AtomicInteger next = new AtomicInteger();
    RestSystem rest = servers.rest();
    Load.times(
        SUBMITTERS,
        Fleet.DEVICES,
        _ -> {
          HttpConnection connection = fleet.connectAsSender(servers.wildFly().rootUri());
          return Client.of(
              () -> {
                int device = next.getAndIncrement();
                rest.submit(connection, StoredDevices.mailbox(device), ids.get(device));
                return 1;
              },
              connection::close);
        });
  }

  /** Returns the time of the device's acknowledgement. */
  private long receive(int device) {
    SocketFactory sockets =
        trust == null ? SocketFactory.getDefault() : NodeCertificate.socketsOfOneClient(trust);
    String identity =
        RestSystem.receive(
            retried(device, sockets, connection -> firstEnvelope(device, connection)),
            id -> {
              if (!id.equals(ids.get(device))) {
                throw new IllegalStateException("The device " + device + " has got " + id);
              }
            });
    retried(
        device,
        sockets,
        connection -> {
          try (connection) {
            return RestSystem.acknowledge(
                connection, StoredDevices.mailbox(device), List.of(identity));
          }
        });
    return System.nanoTime();
  }

  private String firstEnvelope(int device, HttpConnection connection) {
    String path = RestSystem.mailbox(StoredDevices.mailbox(device));
    String envelope =
        connection.firstEvent(path + "/events?content=true&replace=true", "\"messageId\"");
    streams.add(connection);
    return envelope;
  }

  private <T> T retried(int device, SocketFactory sockets, Function<HttpConnection, T> request) {
    URI node =
        trust == null ? servers.wildFly().rootUri() : NodeCertificate.address(servers.wildFly());
    for (int attempt = 1; ; attempt++) {
      HttpConnection connection = null;
      try {
        requests.incrementAndGet();
        connection = new HttpConnection(node, StoredDevices.token(device), sockets);
        return request.apply(connection);
      } catch (IllegalStateException | UncheckedIOException refused) {
        if (attempt == MAX_ATTEMPTS) {
          throw refused;
        }
        Duration wait = connection == null ? RETRY : connection.retryAfter().orElse(RETRY);
        if (connection != null) {
          connection.close();
        }
        Await.during(wait);
      }
    }
  }

  private int failedProbes() {
    URI root = servers.wildFly().rootUri();
    try (HttpConnection connection = new HttpConnection(root, null)) {
      connection.expect(200, "GET", root.getPath() + "health/ready", null, new byte[0]);
      return 0;
    } catch (IllegalStateException | UncheckedIOException notReady) {
      return 1;
    }
  }
}
