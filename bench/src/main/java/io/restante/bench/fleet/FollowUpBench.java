package io.restante.bench.fleet;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The form {@code follow-up}: the work that follows the envelopes of a fleet. With {@code
 * bench.earlier}, each round measures both builds.
 */
public final class FollowUpBench {
  private static final int BROADCAST = 20_000;
  private static final int EXPIRING = 100_000;
  private static final Duration SUSTAINED =
      Duration.ofSeconds(BenchForm.number("bench.sustain", 120));
  private static final Duration TOMBSTONE_MAX_AGE = Duration.ofDays(30);
  private static final String PRESENT = "present";
  private static final String EARLIER = "earlier";

  private final BenchForm form;
  private final Figures figures;
  private final Map<String, Fleet> builds;
  private final Fleet present;

  private FollowUpBench(BenchForm form, Figures figures, Map<String, Fleet> builds) {
    this.form = form;
    this.figures = figures;
    this.builds = builds;
    this.present = builds.get(PRESENT);
  }

  public static void run(BenchForm form, Figures figures, Path directory) {
    try (Servers servers = new Servers(directory.resolve("servers"), FleetBench::configured);
        Fleet present = new Fleet(form, servers)) {
      if (System.getProperty("bench.earlier", "").isEmpty()) {
        new FollowUpBench(form, figures, Map.of(PRESENT, present)).runCases();
        return;
      }
      try (Servers other = Servers.earlier(directory, FleetBench::configured);
          Fleet earlier = new Fleet(form, other)) {
        new FollowUpBench(form, figures, new TreeMap<>(Map.of(PRESENT, present, EARLIER, earlier)))
            .runCases();
      }
    }
  }

  private void runCases() {
    Map<String, Runnable> cases = new LinkedHashMap<>();
    cases.put("plain", () -> compare("plain", this::plain));
    cases.put("paced", () -> compare("paced", this::paced));
    cases.put("receipts", this::receipts);
    cases.put("webhook", this::webhook);
    cases.put("broadcast", this::broadcast);
    cases.put("expiry", this::expiry);
    cases.put("restart", () -> restart("restart", false));
    cases.put("restart-tls", () -> restart("restart-tls", true));
    List<Runnable> selected = form.select(cases);
    builds.values().forEach(fleet -> fleet.connectToOneNode(Fleet.DEVICES, Fleet.DEVICES));
    warmUp("plain", this::plain, form.warmUp());
    selected.forEach(Runnable::run);
    builds.forEach(
        (build, fleet) ->
            figures.note(build + ".reconnects", fleet.streams().takeRetries().toString()));
  }

  private void receipts() {
    Function<Fleet, Load> load = fleet -> withReceipts(fleet, fleet::closed);
    besidePlain("receipts", load);
    int half = (int) (figures.median("receipts.present.restante") / 2);
    Duration time = form.round().multipliedBy(form.rounds());
    figures.addMillis(
        "receipts.halfLoad",
        withReceipts(present, senders -> Load.paced(form.connections(), time, half, senders)));
    if (!SUSTAINED.isZero()) {
      figures.add(
          "receipts.sustained",
          withReceipts(present, senders -> sustain("receipts", senders)).perSecond());
    }
    figures.print("receipts.");
  }

  private static Load withReceipts(Fleet fleet, Function<IntFunction<Client>, Load> load) {
    Receipts receipts = new Receipts(fleet);
    return receipts.round(() -> load.apply(receipts::sender));
  }

  /** Each round begins after one delay under load, so that events are due from its start. */
  private void webhook() {
    besidePlain(
        "webhook",
        fleet ->
            withGateway(
                fleet,
                () -> {
                  fleet.deliver(
                      fleet.nodes(),
                      senders -> Load.closed(form.connections(), Gateway.DELAY, senders));
                  return plain(fleet);
                }));
    if (!SUSTAINED.isZero()) {
      Load load =
          withGateway(
              present,
              () -> present.deliver(present.nodes(), senders -> sustain("webhook", senders)));
      figures.add("webhook.sustained", load.perSecond());
    }
    figures.print("webhook.");
  }

  private static Load withGateway(Fleet fleet, Supplier<Load> load) {
    Gateway gateway = new Gateway(fleet.servers());
    try (gateway) {
      return load.get();
    }
  }

  private void broadcast() {
    warmUp("broadcast", fleet -> new BroadcastRound(fleet, BROADCAST / 4).run(), Duration.ZERO);
    alternate(
        (build, fleet) -> {
          String name = "broadcast." + build;
          Load calls =
              new Costs(fleet.servers(), figures)
                  .measure(name, new BroadcastRound(fleet, BROADCAST)::run);
          figures.add(name + ".latestOtherMillis", calls.micros().getMaxValue() / 1e3);
        });
    figures.print("broadcast.");
    ratioOfBuilds("broadcast", "restante");
  }

  private void expiry() {
    int mailboxes = Math.min(EXPIRING, present.stored().count() - Fleet.DEVICES);
    alternate(
        (build, fleet) -> {
          ExpiryRound round = new ExpiryRound(fleet, mailboxes);
          figures.add("expiry." + build + ".idle", round.measure());
          round.end();
        });
    ExpiryRound round = new ExpiryRound(present, mailboxes);
    CompletableFuture<Double> expired =
        CompletableFuture.supplyAsync(round::measure, task -> new Thread(task, "expiry").start());
    Load load =
        present.deliver(
            present.nodes(),
            senders ->
                Load.untilDone(
                    form.connections(),
                    i -> Client.whileTrue(() -> !expired.isDone(), senders.apply(i))));
    round.end();
    figures.add("expiry.besideLoad.expired", expired.join());
    figures.add("expiry.besideLoad.envelopes", load.perSecond());
    figures.addMillis("expiry.besideLoad.delivery", load);
    figures.print("expiry.");
    ratioOfBuilds("expiry", "idle");
  }

  /** The other build has no streams meanwhile, whose heartbeats would take processor time. */
  private void restart(String name, boolean hasTls) {
    builds.values().forEach(fleet -> fleet.connectToOneNode(0, 0));
    alternate(
        (build, fleet) -> new RestartRound(fleet, hasTls).measure(figures, name + "." + build));
    figures.print(name + ".");
    List.of("allMillis", "cpuMicrosServer").forEach(figure -> ratioOfBuilds(name, figure));
  }

  private Load plain(Fleet fleet) {
    return fleet.deliver(fleet.nodes(), fleet::closed);
  }

  private Load paced(Fleet fleet) {
    return fleet.deliver(fleet.nodes(), senders -> fleet.paced(form.round(), senders));
  }

  private Load sustain(String name, IntFunction<Client> senders) {
    Load load = Load.closed(form.connections(), SUSTAINED, senders);
    new DueWork(present.servers()).report(figures, name, TOMBSTONE_MAX_AGE);
    return load;
  }

  private void compare(String name, Function<Fleet, Load> load) {
    warmUp(name, load, Duration.ZERO);
    alternate((build, fleet) -> measure(name + "." + build, fleet, load));
    figures.print(name + ".");
    List.of("restante", "cpuMicrosServer", "cpuMicrosDatabase")
        .forEach(figure -> ratioOfBuilds(name, figure));
  }

  /** Measures a load and the plain fleet in turn, on each build. */
  private void besidePlain(String name, Function<Fleet, Load> load) {
    warmUp(name, load, Duration.ZERO);
    List<Runnable> sides = new ArrayList<>();
    builds.forEach(
        (build, fleet) -> {
          sides.add(() -> measure(name + "." + build, fleet, load));
          sides.add(() -> figures.add(name + "." + build + ".plain", plain(fleet).perSecond()));
        });
    form.alternate(sides.toArray(Runnable[]::new));
    for (String build : builds.keySet()) {
      String prefix = name + "." + build;
      figures.ratio(prefix + ".vsPlain", prefix + ".restante", prefix + ".plain");
    }
  }

  private void measure(String name, Fleet fleet, Function<Fleet, Load> load) {
    new Costs(fleet.servers(), figures).measure(name, () -> load.apply(fleet));
  }

  private void alternate(BiConsumer<String, Fleet> round) {
    form.alternate(
        builds.entrySet().stream()
            .<Runnable>map(build -> () -> round.accept(build.getKey(), build.getValue()))
            .toArray(Runnable[]::new));
  }

  private void ratioOfBuilds(String name, String figure) {
    if (builds.containsKey(EARLIER)) {
      String pattern = name + ".%s." + figure;
      figures.ratio(
          name + "." + figure + ".vsEarlier",
          pattern.formatted(PRESENT),
          pattern.formatted(EARLIER));
    }
  }

  /** The steps after the least time each end after a third of {@code bench.warm-up}. */
  private void warmUp(String name, Function<Fleet, Load> load, Duration atLeast) {
    if (!form.warmUp().isZero()) {
      List<Consumer<Figures>> rounds = new ArrayList<>();
      builds.forEach(
          (build, fleet) ->
              rounds.add(
                  dropped -> dropped.add(name + "." + build, load.apply(fleet).perSecond())));
      new WarmUp(figures, form.warmUp().dividedBy(3))
          .inTurn(atLeast.multipliedBy(builds.size()), rounds);
    }
  }
}
