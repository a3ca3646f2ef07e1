package io.restante.bench.queue;

import static io.restante.bench.queue.AmqpSystems.ARTEMIS;
import static io.restante.bench.queue.AmqpSystems.ELASTICMQ;
import static io.restante.bench.queue.AmqpSystems.RABBITMQ;

import io.restante.bench.BenchForm;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.WarmUp;
import io.restante.bench.queue.AmqpSystems.Broker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The scenarios of queues over AMQP. In {@code step}, each client sends, receives and acknowledges
 * one message after the other. In {@code stream}, a {@link MessageStream} keeps several messages in
 * flight. In {@code batches}, each client sends and receives a hundred messages at once. The last
 * case has {@link ManyQueues}.
 */
public final class AmqpBench {
  public static final List<String> CASES =
      List.of("step", "stream", "long-stream", "batches", "many-queues");

  private static final int BATCH_CLIENTS = 8;
  private static final Map<String, Double> STEP_GOALS = Map.of(ARTEMIS, 0.75, ELASTICMQ, 1.5);
  private static final Map<String, Double> STREAM_GOALS = Map.of(ARTEMIS, 2.0, RABBITMQ, 1.0);

  private final BenchForm form;
  private final AmqpSystems systems;
  private final Costs costs;
  private final Figures figures;

  /**
   * A load on all systems that support it.
   *
   * @param figure the start of the names of its figures
   * @param goals the least ratios of Restante to other systems
   */
  private record Scenario(String figure, Map<String, Double> goals, List<Side> sides) {}

  /** One round of a scenario on one system. */
  private record Side(String figure, Broker broker, Supplier<Load> load) {
    String rate() {
      return figure + "." + broker.name();
    }
  }

  private AmqpBench(BenchForm form, AmqpSystems systems, Costs costs) {
    this.form = form;
    this.systems = systems;
    this.costs = costs;
    this.figures = costs.figures();
  }

  /** Starts the named systems, and measures the named cases on them. */
  public static void run(
      BenchForm form, Costs costs, Path directory, List<String> cases, List<String> systems) {
    try (AmqpSystems started = new AmqpSystems(costs.servers())) {
      started.start(systems, directory, costs.figures());
      new AmqpBench(form, started, costs).runCases(cases);
    }
  }

  private void runCases(List<String> cases) {
    List<Scenario> scenarios = inOneQueue(cases);
    run(scenarios);
    scenarios.forEach(this::compare);
    // The queues would cost the other cases their background work.
    if (cases.contains("many-queues")) {
      runManyQueues();
    }
  }

  /**
   * Restante comes last, because its waiting consumers would take processor time from the others.
   */
  private void runManyQueues() {
    Scenario others = manyQueues(broker -> !broker.isRestante());
    run(List.of(others));
    Scenario own = manyQueues(Broker::isRestante);
    run(List.of(own));
    compare(
        new Scenario(
            own.figure(),
            own.goals(),
            Stream.concat(own.sides().stream(), others.sides().stream()).toList()));
  }

  private void run(List<Scenario> scenarios) {
    if (form.warmUp().isZero()) {
      figures.note("warm-up", "There was none, so the rates are too low.");
    } else {
      systems.all().forEach(broker -> warmUp(broker, scenarios));
    }
    for (Scenario scenario : scenarios) {
      form.alternate(
          scenario.sides().stream()
              .<Runnable>map(side -> () -> measure("round", side, costs))
              .toArray(Runnable[]::new));
    }
    systems.checkAllEmpty();
  }

  private List<Scenario> inOneQueue(List<String> cases) {
    List<Scenario> scenarios = new ArrayList<>();
    if (cases.contains("step")) {
      for (int clients : form.clients()) {
        scenarios.add(step(clients));
      }
    }
    if (cases.contains("stream")) {
      scenarios.add(stream("amqp.stream", MessageStream.SHORT, STREAM_GOALS));
    }
    if (cases.contains("long-stream")) {
      scenarios.add(stream("amqp.longStream", MessageStream.LONG, Map.of()));
    }
    if (cases.contains("batches")) {
      scenarios.add(batches());
    }
    return scenarios;
  }

  private Scenario step(int clients) {
    return scenario(
        "amqp.step.clients" + clients,
        STEP_GOALS,
        broker ->
            Optional.of(
                () ->
                    Load.closed(
                        clients, form.round(), i -> QueueClient.life(broker.steps().get()))));
  }

  private Scenario stream(String figure, int window, Map<String, Double> goals) {
    return scenario(
        figure,
        goals,
        broker ->
            broker.streams().map(open -> () -> MessageStream.run(form.round(), window, open)));
  }

  private Scenario batches() {
    return scenario(
        "amqp.batches",
        Map.of(),
        broker ->
            broker
                .batches()
                .map(open -> () -> Load.closed(BATCH_CLIENTS, form.round(), i -> open.get())));
  }

  private Scenario manyQueues(Predicate<Broker> chosen) {
    return scenario(
        "amqp.manyQueues",
        Map.of(),
        broker ->
            broker
                .many()
                .filter(any -> chosen.test(broker))
                .map(Supplier::get)
                .map(rounds -> () -> rounds.run(form.round())));
  }

  /**
   * @param round returns one round of a system, or nothing if the scenario leaves the system out
   */
  private Scenario scenario(
      String figure, Map<String, Double> goals, Function<Broker, Optional<Supplier<Load>>> round) {
    List<Side> sides = new ArrayList<>();
    for (Broker broker : systems.all()) {
      round.apply(broker).ifPresent(load -> sides.add(new Side(figure, broker, load)));
    }
    return new Scenario(figure, goals, sides);
  }

  private void warmUp(Broker broker, List<Scenario> scenarios) {
    List<Side> sides =
        scenarios.stream()
            .flatMap(scenario -> scenario.sides().stream())
            .filter(side -> side.broker().equals(broker))
            .toList();
    if (sides.isEmpty()) {
      return;
    }
    WarmUp.limited(figures, form)
        .inTurn(
            broker.isRestante() ? form.warmUp() : Duration.ZERO,
            sides.stream()
                .<Consumer<Figures>>map(
                    side ->
                        dropped -> measure("warm-up", side, new Costs(costs.servers(), dropped)))
                .toList());
  }

  private void measure(String phase, Side side, Costs into) {
    Supplier<Load> printed =
        () -> {
          Load load = side.load().get();
          System.out.printf("[bench] %s of %s: %,.0f/s%n", phase, side.rate(), load.perSecond());
          return load;
        };
    if (side.broker().isRestante()) {
      into.measure(side.figure(), printed);
      systems.awaitRestanteEmpty();
    } else {
      into.measureOther(side.rate(), side.broker().cpu(), printed);
    }
  }

  /** Adds the ratios of Restante to the other systems, and notes whether they meet the goals. */
  private void compare(Scenario scenario) {
    if (scenario.sides().stream().noneMatch(side -> side.broker().isRestante())) {
      return;
    }
    for (Side side : scenario.sides()) {
      if (side.broker().isRestante()) {
        continue;
      }
      String name = scenario.figure() + "." + QueueBench.versus(side.broker().name());
      double ratio = figures.ratio(name, scenario.figure() + ".restante", side.rate());
      figures.noteGoal(name, ratio, scenario.goals().getOrDefault(side.broker().name(), 0.0));
    }
  }
}
