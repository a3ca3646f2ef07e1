package io.restante.bench.fleet;

import io.restante.bench.ArtemisServer;
import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import io.restante.bench.WarmUp;
import io.restante.bench.queue.ManyQueues;
import io.restante.server.WildFlyServer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** The cases of the form {@code fleet}. They share the servers, the devices and their streams. */
public final class FleetBench {
  private static final int DEVICES = Fleet.DEVICES;
  private static final int ENROLLED = BenchForm.number("bench.enrolled", 100_000);

  /** Release 5 has neither streams with content nor enrolment. */
  private static final boolean EARLIER = !System.getProperty("bench.earlier", "").isEmpty();

  private static final int FEW = 10;
  private static final String BUSY = "busy-";
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  /** A node notices a closed stream at its next heartbeat. */
  private static final Duration AFTER_HEARTBEAT = HEARTBEAT.plusSeconds(2);

  private final BenchForm form;
  private final Costs costs;
  private final Servers servers;
  private final Figures figures;
  private final Path directory;
  private final IdleCosts idle;
  private final Fleet fleet;

  private String previousCase = "";

  private FleetBench(BenchForm form, Costs costs, Path directory) {
    this.form = form;
    this.costs = costs;
    this.directory = directory;
    servers = costs.servers();
    figures = costs.figures();
    idle = new IdleCosts(servers, figures, directory);
    servers.rest().makeMailboxes(BUSY, form.connections());
    fleet = new Fleet(form, servers);
  }

  /** Raises the limits of a node for connections, streams and webhook calls, and adds TLS. */
  public static WildFlyServer.Builder configured(WildFlyServer.Builder node) {
    return NodeCertificate.addTo(node)
        .alsoConfiguredBy("fleet")
        .property("restante.stream.maximum", "100000")
        .property("restante.webhook.calls-per-host", "32");
  }

  public static void run(BenchForm form, Costs costs, Path directory) {
    FleetBench bench = new FleetBench(form, costs, directory);
    try (bench.fleet) {
      bench.runCases();
    }
  }

  private Map<String, Consumer<String>> cases() {
    Map<String, Consumer<String>> cases = new LinkedHashMap<>();
    cases.put("sleeping", this::sleeping);
    cases.put("streams", this::idleStreams);
    cases.put("one-node", name -> nodes(name, 1));
    cases.put("content", this::contentBesideHints);
    cases.put("peer", name -> besideArtemis(name, false));
    cases.put("peer-jdbc", name -> besideArtemis(name, true));
    cases.put("envelopes", this::envelopesBesideStreams);
    cases.put("offline", this::offline);
    cases.put("other-node", this::otherNode);
    cases.put("two-nodes", name -> nodes(name, 2));
    cases.put("four-nodes", name -> nodes(name, 4));
    cases.put("restart", name -> restart(name, false));
    cases.put("restart-tls", name -> restart(name, true));
    cases.put("lists", name -> new FleetLists(costs, fleet.stored().count()).run(name));
    cases.put("enrolment", this::enrolment);
    cases.put("ordinary", name -> new OrdinaryFleet(form, costs, fleet).run(name));
    cases.put("old-table", name -> new OldTombstones(form, costs, fleet).run(name));
    cases.put("consumers", this::idleConsumers);
    if (EARLIER) {
      cases.keySet().removeAll(List.of("content", "enrolment", "ordinary", "old-table"));
    }
    return cases;
  }

  /** The set-up takes minutes, so the other cases still run after a failure. */
  private void runCases() {
    Map<String, Consumer<String>> cases = cases();
    List<String> names = form.select(List.copyOf(cases.keySet()));
    figures.note(
        "stored",
        "%,d devices, of which %,d connect. Database servers: %d"
            .formatted(fleet.stored().count(), DEVICES, servers.databases().size()));
    // Most devices stay unknown to the node, so that the heap of a stream includes its caches.
    fleet.connect(servers.scaleTo(1), Math.max(FEW, DEVICES / 100), 0);
    Load.repeatFor(
        form.warmUp(),
        () -> {
          envelopes(form.round());
          fleet.deliver(fleet.nodes(), fleet::closed);
        });
    IllegalStateException failures = new IllegalStateException("Some cases have failed.");
    for (String name : names) {
      try {
        cases.get(name).accept(name);
      } catch (RuntimeException e) {
        figures.note(name, "Failed: " + e);
        failures.addSuppressed(e);
      }
      figures.note(name + ".reconnects", fleet.streams().takeRetries().toString());
      previousCase = name;
    }
    if (failures.getSuppressed().length > 0) {
      throw failures;
    }
  }

  private void sleeping(String name) {
    connectToOneNode(0);
    idle.settle();
    idle.measure(name);
    form.alternate(
        () -> {
          Load request =
              Load.times(1, 1, i -> Client.of(() -> get("v1/domains/main/overview"), () -> {}));
          figures.add(name + ".overviewMillis", request.micros().getMaxValue() / 1e3);
        });
    figures.print(name + ".overview");
  }

  private void idleStreams(String name) {
    connectToOneNode(FEW);
    if (!previousCase.equals("sleeping")) {
      idle.settle();
    }
    idle.measure(name + FEW);
    long before = idle.heapBytes(name + FEW);
    connectToOneNode(DEVICES);
    idle.settle();
    idle.measure(name + DEVICES);
    double added = (double) (idle.heapBytes(name + DEVICES) - before);
    figures.add(name + ".heapBytesEach", added / (DEVICES - FEW));
    figures.print(name + ".");
  }

  private void idleConsumers(String name) {
    connectToOneNode(0);
    ManyQueues.make(servers);
    for (int consumers : new int[] {FEW, ManyQueues.QUEUES}) {
      ManyQueues.withConsumers(
          servers,
          consumers,
          () -> {
            idle.settle();
            idle.measure(name + consumers);
          });
    }
  }

  private void envelopesBesideStreams(String name) {
    connectToOneNode(DEVICES);
    warmUp(name, () -> envelopes(form.round()));
    form.alternate(
        () -> envelopesBeside(DEVICES, name + ".besideStreams"),
        () -> envelopesBeside(0, name + ".alone"));
    figures.print(name + ".");
    figures.ratio(name + ".vsAlone", name + ".besideStreams.restante", name + ".alone.restante");
  }

  /** A round includes one heartbeat of each stream. */
  private void envelopesBeside(int devices, String figure) {
    if (devices != fleet.connected()) {
      connectToOneNode(devices);
      envelopes(AFTER_HEARTBEAT);
    }
    costs.measure(figure, () -> envelopes(HEARTBEAT));
  }

  private void offline(String name) {
    connectToOneNode(DEVICES);
    measure(
        name,
        () ->
            fleet.closed(
                i ->
                    fleet.sender(
                        fleet.nodes().get(0), DEVICES, fleet.stored().count(), RestSystem::newId)));
  }

  private void nodes(String name, int count) {
    fleet.connect(servers.scaleTo(count), DEVICES, 0);
    measure(name, () -> fleet.deliver(fleet.nodes(), fleet::closed));
    checkBooks(name);
  }

  private void otherNode(String name) {
    List<URI> nodes = servers.scaleTo(2);
    fleet.connect(nodes.subList(0, 1), DEVICES, 0);
    warmUp(name, () -> fleet.deliver(nodes.subList(1, 2), fleet::closed));
    measureLatency(name, () -> fleet.deliver(nodes.subList(1, 2), fleet::paced));
    figures.print(name + ".");
    checkBooks(name);
  }

  private void enrolment(String name) {
    connectToOneNode(0);
    String token = fleet.stored().principal("sign-up", "APPLICATION", "device:enrol", "*");
    SignUpService signUp = new SignUpService(fleet.nodes().get(0), token);
    Load load = costs.measure(name, () -> signUp.enrol(ENROLLED));
    long found = new StatementRunner(servers.database()).number("SELECT COUNT(*) FROM device");
    if (found != ENROLLED) {
      throw new IllegalStateException(found + " devices are enrolled, and not " + ENROLLED);
    }
    figures.add(name + ".seconds", ENROLLED / load.perSecond());
    figures.addMillis(name + ".batch", load);
    figures.print(name + ".");
  }

  /** Each side has half of the devices, so that no stream opens or closes between the rounds. */
  private void contentBesideHints(String name) {
    int half = DEVICES / 2;
    fleet.connectToOneNode(DEVICES, half);
    Side content = new Side(name + ".stream", 0, half);
    Side hints = new Side(name + ".hintAndPull", half, DEVICES);
    if (!form.warmUp().isZero()) {
      new WarmUp(figures, form.warmUp())
          .rounds(
              form.warmUp(),
              dropped -> List.of(content, hints).forEach(side -> side.warmUp(dropped)));
    }
    form.alternate(content::measureRate, hints::measureRate);
    form.alternate(content::measureLatency, hints::measureLatency);
    content.addLatency();
    hints.addLatency();
    figures.print(name + ".");
    figures.ratio(name + ".vsHintAndPull", content.name + ".restante", hints.name + ".restante");
    checkBooks(name);
  }

  private void besideArtemis(String name, boolean hasJdbcStore) {
    fleet.connectToOneNode(DEVICES, EARLIER ? 0 : DEVICES);
    try (ArtemisServer artemis =
        ArtemisServer.withLogins(directory.resolve("artemis"), servers, hasJdbcStore)) {
      artemis.awaitReady();
      if (!hasJdbcStore && !artemis.hasAio()) {
        throw new IllegalStateException("Artemis needs its AIO journal. Install libaio1.");
      }
      Supplier<Duration> cpu =
          () -> artemis.cpu().plus(hasJdbcStore ? servers.cpu().database() : Duration.ZERO);
      try (ArtemisDevices peer = new ArtemisDevices(artemis, DEVICES, form.connections())) {
        Supplier<Load> ours = () -> fleet.deliver(fleet.nodes(), fleet::closed);
        Supplier<Load> theirs = () -> servers.whileStopped(() -> peer.round(fleet::closed));
        Load.repeatFor(form.warmUp(), () -> peer.round(fleet::closed));
        warmUp(name + ".artemis", theirs);
        warmUp(name, ours);
        form.alternate(
            () -> costs.measure(name, ours),
            () -> costs.measureOther(name + ".artemis", cpu, theirs));
        figures.ratio(name + ".vsArtemis", name + ".restante", name + ".artemis");
        measureLatency(name + ".artemis", () -> peer.round(fleet::paced));
        measureLatency(name + ".restante", () -> fleet.deliver(fleet.nodes(), fleet::paced));
        figures.print(name + ".");
      }
    }
    checkBooks(name);
  }

  private void restart(String name, boolean hasTls) {
    new RestartRound(fleet, hasTls).measure(figures, name);
    figures.print(name + ".");
    checkBooks(name);
  }

  private int get(String path) {
    URI root = servers.wildFly().rootUri();
    try (HttpConnection connection = new HttpConnection(root, servers.token())) {
      connection.expect(200, "GET", root.getPath() + path, null, new byte[0]);
      return 1;
    }
  }

  private void connectToOneNode(int devices) {
    fleet.connectToOneNode(devices, 0);
  }

  private void checkBooks(String name) {
    fleet.stored().checkBooks(fleet.deliveries().sent());
    figures.note(name, "The books hold for %,d envelopes.".formatted(fleet.deliveries().sent()));
  }

  private void measure(String name, Supplier<Load> load) {
    warmUp(name, load);
    form.alternate(() -> costs.measure(name, load));
    figures.print(name + ".");
  }

  /** Has its own warm-up, because single requests run other code than full batches. */
  private void measureLatency(String name, Supplier<Load> paced) {
    warmUp(name + ".paced", paced);
    figures.addMillis(name, paced.get());
  }

  private void warmUp(String name, Supplier<Load> load) {
    if (!form.warmUp().isZero()) {
      new WarmUp(figures, form.warmUp()).load(name + ".warmUp", Duration.ZERO, load);
    }
  }

  private Load envelopes(Duration time) {
    return Load.closed(form.connections(), time, i -> servers.rest().life(BUSY + i, 1));
  }

  /** A range of connected devices, which is compared with another one. */
  private final class Side {
    private final String name;
    private final IntFunction<Client> senders;

    /** The latencies of all rounds, because a 99th percentile needs many samples. */
    private final Histogram micros = new Histogram(3);

    Side(String name, int firstDevice, int endDevice) {
      this.name = name;
      senders =
          i ->
              fleet.sender(fleet.nodes().get(0), firstDevice, endDevice, fleet.deliveries()::begin);
    }

    void warmUp(Figures dropped) {
      pacedRound(Duration.ofSeconds(1));
      dropped.add(name + ".warmUp", closedRound().perSecond());
    }

    void measureRate() {
      costs.measure(name, this::closedRound);
    }

    void measureLatency() {
      micros.add(pacedRound(form.round()).micros());
    }

    void addLatency() {
      figures.addMillis(name, new Load(0, micros.getTotalCount(), micros));
    }

    private Load closedRound() {
      return fleet.round(() -> fleet.closed(senders));
    }

    private Load pacedRound(Duration time) {
      return fleet.round(() -> fleet.paced(time, senders));
    }
  }
}
