package io.restante.bench.fleet;

import io.restante.bench.BenchForm;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.WarmUp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The form {@code backend}: a fleet with reports and one with a forward, beside the plain fleet.
 */
public final class BackendBench {
  /** Each load has this number of devices, so that no setting changes between the rounds. */
  private static final int HALF = Fleet.DEVICES / 2;

  private static final double GOAL = 0.55;
  private static final Duration SUSTAINED =
      Duration.ofSeconds(BenchForm.number("bench.sustain", 30));

  /** A load keeps up if its last message is consumed at most this long after it was due. */
  private static final Duration MAX_LAG = Duration.ofSeconds(2);

  private final BenchForm form;
  private final Figures figures;
  private final Fleet fleet;
  private final Costs costs;
  private final Map<String, BackendLoad> loads = new LinkedHashMap<>();

  private BackendBench(BenchForm form, Figures figures, Fleet fleet) {
    this.form = form;
    this.figures = figures;
    this.fleet = fleet;
    costs = new Costs(fleet.servers(), figures);
  }

  public static void run(BenchForm form, Figures figures, Path directory) {
    List<String> cases = form.select(List.of("reports", "forward"));
    try (Servers servers = new Servers(directory.resolve("servers"), FleetBench::configured);
        Fleet fleet = new Fleet(form, servers)) {
      BackendBench bench = new BackendBench(form, figures, fleet);
      bench.prepare(cases);
      bench.warmUp();
      bench.measure();
      if (!SUSTAINED.isZero()) {
        bench.loads.forEach(bench::sustain);
      }
    }
  }

  private void prepare(List<String> cases) {
    fleet.servers().grantConsume();
    fleet.stored().grantSubmit(ForwardedFleet.MAILBOX + "*");
    if (cases.contains("reports")) {
      loads.put("reports", new ReportedFleet(fleet, HALF));
    }
    if (cases.contains("forward")) {
      loads.put("forward", new ForwardedFleet(fleet, HALF));
    }
    fleet.connectToOneNode(Fleet.DEVICES, Fleet.DEVICES);
  }

  private void warmUp() {
    if (!form.warmUp().isZero()) {
      new WarmUp(figures, form.warmUp().dividedBy(6)).rounds(form.warmUp(), this::warmUpRound);
    }
  }

  private void warmUpRound(Figures dropped) {
    dropped.add("plain.warmUp", plain().perSecond());
    loads.forEach(
        (name, load) ->
            dropped.add(name + ".warmUp", load.round(fleet::closed).consumed().perSecond()));
  }

  /** Each round reverses the order, because a load leaves work to MariaDB that slows the next. */
  private void measure() {
    List<Runnable> sides = new ArrayList<>();
    sides.add(() -> costs.measure("plain", this::plain));
    loads.forEach(
        (name, load) ->
            sides.add(
                () -> costs.measure(name, () -> addFigures(name, load.round(fleet::closed)))));
    for (int round = 0; round < form.rounds(); round++) {
      (round % 2 == 0 ? sides : sides.reversed()).forEach(Runnable::run);
    }
    figures.print("");
    for (String name : loads.keySet()) {
      double ratio = figures.ratio(name + ".vsPlain", name + ".restante", "plain.restante");
      figures.noteGoal(name + ".vsPlain", ratio, GOAL);
    }
  }

  /** Submits at the rate of the goal. A short round could hide a backlog that grows slowly. */
  private void sustain(String loadName, BackendLoad load) {
    String name = loadName + ".sustained";
    int rate = (int) Math.ceil(GOAL * figures.median("plain.restante"));
    Load consumed =
        addFigures(
            name, load.round(senders -> Load.paced(form.connections(), SUSTAINED, rate, senders)));
    // Senders that fall behind submit late, so the backlog alone would not show that.
    double lagMillis = 1e3 * consumed.messages() / consumed.perSecond() - SUSTAINED.toMillis();
    figures.add(name + ".offered", rate);
    figures.add(name + ".restante", consumed.perSecond());
    figures.add(name + ".lagMillis", lagMillis);
    figures.print(name + ".");
    String verdict = lagMillis <= MAX_LAG.toMillis() ? "keeps up with" : "falls behind";
    figures.note(name, "Restante %s %.2f of the plain rate.".formatted(verdict, GOAL));
  }

  /** Adds the latencies and the backlog of a round, and returns its load. */
  private Load addFigures(String name, QueueConsumers.Round round) {
    figures.addMillis(name, round.consumed());
    figures.add(name + ".backlog.envelopes", round.backlog().envelopes());
    figures.add(name + ".backlog.oldestMillis", round.backlog().oldestMillis());
    return round.consumed();
  }

  private Load plain() {
    return fleet.round(
        () ->
            fleet.closed(
                _ -> fleet.sender(fleet.nodes().getFirst(), 0, HALF, fleet.deliveries()::begin)));
  }
}
