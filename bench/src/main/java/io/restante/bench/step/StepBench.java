package io.restante.bench.step;

import io.restante.bench.ArtemisServer;
import io.restante.bench.BenchForm;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.WarmUp;
import io.restante.bench.step.StepSystem.Case;
import io.restante.server.postgres.SystemPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Measures a chain of two MDBs on Restante, and on Artemis with XA. */
public final class StepBench {
  private static final List<Case> CASES =
      Stream.concat(
              Stream.of(
                  new Case("slots16", "restante", "sixteen", 0, 1.6),
                  new Case("slots16Work10", "restante", "sixteen", 10, 0),
                  new Case("slots1", "restante", "one", 0, 2.29),
                  new Case("topics", "restante", "events", 0, 0)),
              StepDatabases.UNITS.stream()
                  .skip(1)
                  .filter(unit -> SystemPostgres.isInstalled() || !unit.startsWith("postgres"))
                  .flatMap(StepBench::casesOf))
          .toList();

  /** The messages of a second, until a round has shown the rate. */
  private static final double FIRST_RATE = 100;

  private static final int SINGLE_MESSAGES_PER_ROUND = 4;
  private static final int PREFETCH = 500;
  private static final String THIS_BUILD = "restante";

  private final BenchForm form;
  private final Servers servers;
  private final Figures figures;
  private final Map<String, Double> lastRates = new HashMap<>();
  private Supplier<Duration> cpuOfPeer;

  public StepBench(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.figures = figures;
  }

  /** Returns the names of all cases. */
  public static List<String> names() {
    return CASES.stream().map(Case::name).toList();
  }

  public void run(Path directory, List<String> names) {
    List<Case> cases = cases(names);
    try (StepDatabases databases = databases(servers, cases)) {
      run(directory, cases, databases);
    }
  }

  private void run(Path directory, List<Case> cases, StepDatabases databases) {
    if (!form.systems(List.of("restante", "artemis")).contains("artemis")) {
      measure(cases, List.of(restante(servers, databases, THIS_BUILD)));
      return;
    }
    try (ArtemisServer artemis = ArtemisServer.withXa(directory.resolve("artemis-xa"), servers)) {
      artemis.awaitReady();
      cpuOfPeer = () -> artemis.cpu().plus(servers.cpu().database());
      StepSystem peer =
          new StepSystem(
              artemis.wildFly(),
              databases,
              artemis.connections(PREFETCH << 10, false),
              StepSystem.ARTEMIS);
      figures.note(
          "journal of Artemis",
          artemis.hasAio() ? "AIO" : "NIO, which is slower. Install libaio1.");
      measure(cases, List.of(restante(servers, databases, THIS_BUILD), peer));
    }
    cases.forEach(this::compare);
  }

  /** Measures an earlier build in the place of Artemis. Each build has its own databases. */
  public void runBeside(Servers earlier, List<String> names) {
    cpuOfPeer = () -> earlier.cpu().server().plus(earlier.cpu().database());
    List<Case> cases = cases(names);
    try (StepDatabases ours = databases(servers, cases);
        StepDatabases theirs = databases(earlier, cases)) {
      measure(
          cases,
          List.of(restante(servers, ours, THIS_BUILD), restante(earlier, theirs, "earlier")));
    }
    for (Case load : cases) {
      String figure = "step." + load.name();
      figures.ratio(figure + ".vsEarlier", figure + ".restante", figure + ".earlier");
    }
  }

  private static StepDatabases databases(Servers servers, List<Case> cases) {
    return new StepDatabases(
        servers.database(), cases.stream().map(Case::unit).collect(Collectors.toSet()));
  }

  /** Only queues with a plain datasource on MariaDB have goals. */
  private static Stream<Case> casesOf(String unit) {
    boolean hasGoals = unit.equals("mariadb");
    return Stream.of(
        new Case(unit + "16", unit, "sixteen", 0, hasGoals ? 1.3 : 0),
        new Case(unit + "1", unit, "one", 0, hasGoals ? 0.9 : 0),
        new Case(unit + "Topics", unit, "events", 0, 0));
  }

  private static List<Case> cases(List<String> names) {
    return CASES.stream().filter(load -> names.contains(load.name())).toList();
  }

  private static StepSystem restante(Servers servers, StepDatabases databases, String name) {
    JmsConnectionFactory clients =
        new JmsConnectionFactory(
            "bench",
            servers.token(),
            "amqp://127.0.0.1:%d?jms.prefetchPolicy.all=%d"
                .formatted(servers.amqpPort(), PREFETCH));
    return new StepSystem(servers.wildFly(), databases, clients, name);
  }

  private void measure(List<Case> cases, List<StepSystem> systems) {
    for (StepSystem system : systems) {
      system.subscribe();
      WarmUp.limited(figures, form)
          .inTurn(
              form.warmUp(),
              cases.stream()
                  .<Consumer<Figures>>map(
                      load -> dropped -> round("warm-up", system, load, dropped))
                  .toList());
    }
    for (Case load : cases) {
      form.alternate(
          systems.stream()
              .<Runnable>map(system -> () -> round("round", system, load, figures))
              .toArray(Runnable[]::new));
      form.alternate(
          systems.stream()
              .<Runnable>map(system -> () -> measureLatency(system, load))
              .toArray(Runnable[]::new));
    }
  }

  private void measureLatency(StepSystem system, Case load) {
    long lastRow = system.lastRow(load);
    for (int i = 0; i < SINGLE_MESSAGES_PER_ROUND; i++) {
      figures.add(
          "step." + load.name() + "." + system.name() + ".idleMillis", system.latency(load));
    }
    system.verify(load, SINGLE_MESSAGES_PER_ROUND, lastRow);
  }

  /** A round has as many messages as the last one has done in the time of a round. */
  private void round(String phase, StepSystem system, Case load, Figures into) {
    String rate = "step." + load.name() + "." + system.name();
    int messages =
        (int) Math.ceil(lastRates.getOrDefault(rate, FIRST_RATE) * form.round().toSeconds());
    long lastRow = system.lastRow(load);
    system.prepare(load, messages);
    Supplier<Load> run =
        () -> {
          Load done = system.run(messages);
          lastRates.put(rate, done.perSecond());
          return done;
        };
    Costs costs = new Costs(servers, into);
    if (!system.name().equals(THIS_BUILD)) {
      costs.measureOther(rate, cpuOfPeer, run);
    } else {
      costs.measure("step." + load.name(), run);
    }
    system.verify(load, messages, lastRow);
    System.out.printf("[bench] %s of %s: %,.0f/s%n", phase, rate, lastRates.get(rate));
  }

  private void compare(Case load) {
    String figure = "step." + load.name();
    figures.noteGoal(
        figure + ".vsArtemis",
        figures.ratio(figure + ".vsArtemis", figure + ".restante", figure + ".artemis"),
        load.goal());
  }
}
