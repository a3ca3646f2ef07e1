package io.restante.bench.fleet;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** The devices of one installation, their streams, and the loads that deliver to them. */
final class Fleet implements AutoCloseable {
  static final int DEVICES = BenchForm.number("bench.devices", 10_000);

  private static final int PACED_PER_SECOND = 100;

  private final BenchForm form;
  private final Servers servers;
  private final StoredDevices stored;
  private final String senderToken;
  private final DeliveryTracker deliveries = new DeliveryTracker();
  private final DeviceReceivers receivers = new DeviceReceivers(DEVICES, deliveries);
  private final DeviceStreams streams;

  private List<URI> nodes = List.of();
  private int connected;

  Fleet(BenchForm form, Servers servers) {
    this.form = form;
    this.servers = servers;
    stored = new StoredDevices(servers, Math.max(DEVICES + 1, form.stored()[0]), DEVICES);
    senderToken = stored.store();
    try {
      streams = new DeviceStreams(DEVICES, receivers);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Servers servers() {
    return servers;
  }

  StoredDevices stored() {
    return stored;
  }

  DeliveryTracker deliveries() {
    return deliveries;
  }

  DeviceStreams streams() {
    return streams;
  }

  /** Returns the nodes that have the streams. */
  List<URI> nodes() {
    return nodes;
  }

  int connected() {
    return connected;
  }

  /**
   * @param withContent how many of the devices get envelopes in place of hints
   */
  void connect(List<URI> to, int devices, int withContent) {
    nodes = to;
    connected = devices;
    streams.connect(to, devices, withContent, form.connections());
  }

  /** Also stops the other nodes. */
  void connectToOneNode(int devices, int withContent) {
    connect(List.of(servers.wildFly().rootUri()), devices, withContent);
    servers.scaleTo(1);
  }

  /** Submits at these nodes to random connected devices, which acknowledge. */
  Load deliver(List<URI> at, Function<IntFunction<Client>, Load> load) {
    return round(
        () -> load.apply(i -> sender(at.get(i % at.size()), 0, connected, deliveries::begin)));
  }

  /** Runs senders, while the devices answer. Ends when each tracked envelope is acknowledged. */
  Load round(Supplier<Load> senders) {
    return receivers.round(nodes, senders);
  }

  /** Returns a client that submits to random devices of a range. */
  Client sender(URI node, int firstDevice, int endDevice, Supplier<String> ids) {
    RestSystem rest = servers.rest();
    HttpConnection connection = connectAsSender(node);
    return Client.of(
        () -> {
          int device = ThreadLocalRandom.current().nextInt(firstDevice, endDevice);
          rest.submit(connection, StoredDevices.mailbox(device), ids.get());
          return 1;
        },
        connection::close);
  }

  HttpConnection connectAsSender(URI node) {
    return new HttpConnection(node, senderToken).withRetries();
  }

  Load closed(IntFunction<Client> clients) {
    return Load.closed(form.connections(), form.round(), clients);
  }

  /** Takes as long as all rounds, because a 99th percentile needs many samples. */
  Load paced(IntFunction<Client> clients) {
    return paced(form.round().multipliedBy(form.rounds()), clients);
  }

  Load paced(Duration time, IntFunction<Client> clients) {
    return Load.paced(form.connections(), time, PACED_PER_SECOND, clients);
  }

  @Override
  public void close() {
    streams.close();
  }
}
