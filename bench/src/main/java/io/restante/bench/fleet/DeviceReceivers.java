package io.restante.bench.fleet;

import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Answers each hint with a pull and an acknowledgement, and each envelope of a stream with an
 * acknowledgement. A request has the token of the device, and goes to the node of its stream. The
 * devices share the connections for these requests.
 */
final class DeviceReceivers implements DeviceStreams.Listener {
  private static final int CLIENTS = 64;
  private static final int PAGE = 100;
  private static final int POLL_MILLIS = 100;

  private final DeliveryTracker deliveries;

  /** The unanswered hints. Only the first one queues a device, so its pulls never overlap. */
  private final AtomicIntegerArray hints;

  /** The identities of the streamed envelopes that each device has yet to acknowledge. */
  private final Map<Integer, List<String>> streamed = new ConcurrentHashMap<>();

  private final BlockingQueue<Turn> turns = new LinkedBlockingQueue<>();

  private record Turn(int device, boolean pulls) {}

  DeviceReceivers(int devices, DeliveryTracker deliveries) {
    this.deliveries = deliveries;
    hints = new AtomicIntegerArray(devices);
  }

  @Override
  public void onEnvelope(int device, String json) {
    List<String> identity = List.of(RestSystem.receive(json, deliveries::received));
    List<String> waiting =
        streamed.merge(
            device, identity, (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
    if (waiting.size() == 1) {
      turns.add(new Turn(device, false));
    }
  }

  @Override
  public void onHint(int device) {
    if (hints.getAndIncrement(device) == 0) {
      turns.add(new Turn(device, true));
    }
  }

  /** Runs a {@linkplain DeliveryTracker#round round}, in which the devices answer their events. */
  Load round(List<URI> nodes, Supplier<Load> senders) {
    AtomicBoolean running = new AtomicBoolean(true);
    List<Client> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> Client.whileTrue(running::get, client(nodes)))
            .toList();
    CompletableFuture<Load> answers =
        CompletableFuture.supplyAsync(() -> Load.untilDone(CLIENTS, clients::get));
    try {
      return deliveries.round(senders);
    } finally {
      running.set(false);
      answers.join();
    }
  }

  private Client client(List<URI> nodes) {
    List<HttpConnection> connections =
        nodes.stream().map(node -> new HttpConnection(node, null).withRetries()).toList();
    return Client.of(
        () -> {
          try {
            Turn turn = turns.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return turn == null ? 0 : answer(turn, connections.get(turn.device() % nodes.size()));
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Client.NOTHING_LEFT;
          }
        },
        () -> connections.forEach(HttpConnection::close));
  }

  private int answer(Turn turn, HttpConnection connection) {
    int device = turn.device();
    connection.useToken(StoredDevices.token(device));
    int envelopes = turn.pulls() ? pull(device, connection) : acknowledge(device, connection);
    deliveries.acknowledged(envelopes);
    return envelopes;
  }

  private int acknowledge(int device, HttpConnection connection) {
    List<String> identities = streamed.remove(device);
    for (int first = 0; first < identities.size(); first += PAGE) {
      List<String> page = identities.subList(first, Math.min(identities.size(), first + PAGE));
      RestSystem.acknowledge(connection, StoredDevices.mailbox(device), page);
    }
    return identities.size();
  }

  private int pull(int device, HttpConnection connection) {
    int answered = hints.get(device);
    int envelopes =
        RestSystem.pullAndAcknowledge(
            connection, StoredDevices.mailbox(device), PAGE, deliveries::received);
    if (envelopes == PAGE || hints.addAndGet(device, -answered) > 0) {
      turns.add(new Turn(device, true));
    }
    return envelopes;
  }
}
