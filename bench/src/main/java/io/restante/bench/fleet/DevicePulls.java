package io.restante.bench.fleet;

import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import java.net.URI;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Answers each hint with a pull and an acknowledgement, with the token of the device and at the
 * node of its stream. The devices share the connections for these requests.
 */
final class DevicePulls {
  private static final int CLIENTS = 64;
  private static final int PAGE = 100;
  private static final int POLL_MILLIS = 100;

  private final DeliveryTracker deliveries;

  /** The unanswered hints. Only the first one queues a device, so its pulls never overlap. */
  private final AtomicIntegerArray hints;

  private final BlockingQueue<Integer> hinted = new LinkedBlockingQueue<>();

  DevicePulls(int devices, DeliveryTracker deliveries) {
    this.deliveries = deliveries;
    hints = new AtomicIntegerArray(devices);
  }

  void onHint(int device) {
    if (hints.getAndIncrement(device) == 0) {
      hinted.add(device);
    }
  }

  /** Runs a {@linkplain DeliveryTracker#round round}, in which the devices answer their hints. */
  Load round(List<URI> nodes, Supplier<Load> senders) {
    AtomicBoolean running = new AtomicBoolean(true);
    List<Client> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> Client.whileTrue(running::get, client(nodes)))
            .toList();
    CompletableFuture<Load> pulls =
        CompletableFuture.supplyAsync(() -> Load.untilDone(CLIENTS, clients::get));
    try {
      return deliveries.round(senders);
    } finally {
      running.set(false);
      pulls.join();
    }
  }

  private Client client(List<URI> nodes) {
    List<HttpConnection> connections =
        nodes.stream().map(node -> new HttpConnection(node, null).withRetries()).toList();
    return Client.of(
        () -> {
          try {
            Integer device = hinted.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return device == null ? 0 : pull(device, connections.get(device % nodes.size()));
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Client.NOTHING_LEFT;
          }
        },
        () -> connections.forEach(HttpConnection::close));
  }

  private int pull(int device, HttpConnection connection) {
    int answered = hints.get(device);
    connection.useToken(StoredDevices.token(device));
    int envelopes =
        RestSystem.pullAndAcknowledge(
            connection, StoredDevices.mailbox(device), PAGE, deliveries::received);
    deliveries.acknowledged(envelopes);
    if (envelopes == PAGE || hints.addAndGet(device, -answered) > 0) {
      hinted.add(device);
    }
    return envelopes;
  }
}
