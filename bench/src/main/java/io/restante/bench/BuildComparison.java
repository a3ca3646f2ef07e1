package io.restante.bench;

import io.restante.bench.queue.ManyQueues;
import io.restante.bench.queue.MessageStream;
import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;
import io.restante.bench.topic.TopicReads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A comparison of an earlier build of Restante with the current one. Each round measures both
 * builds, one after the other.
 *
 * <ul>
 *   <li>{@code mailboxes}: the life of a hundred envelopes, which are pulled and acknowledged
 *       together
 *   <li>{@code envelopes}: the life of one envelope, with three requests
 *   <li>{@code queues}: the life of one message, with three requests
 *   <li>{@code lives}: the same in one queue, with the acknowledgement in the next receive
 *   <li>{@code pages}: the life of a hundred messages, with three requests
 *   <li>{@code sends}: one send of a message
 *   <li>{@code one-client}: the same, by a single client
 *   <li>{@code both}: {@code mailboxes} and {@code queues} at the same time
 *   <li>{@code topic-reads}, {@code topic-reads-busy}: the loads of {@link TopicReads}
 *   <li>{@code long-stream}: a {@link MessageStream} over AMQP
 *   <li>{@code many-queues}, {@code many-queues-amqp}: the loads of {@link ManyQueues}
 * </ul>
 */
final class BuildComparison {
  private static final String MAILBOX = "mailbox-";
  private static final String QUEUE = "queue-";
  private static final int QUEUES = 8;
  private static final int PAGE_CLIENTS = 8;
  private static final String FILLED = "filled-";
  private static final String STREAM = "stream";
  private static final String MANY = "many-queues";
  private static final String MANY_AMQP = MANY + "-amqp";
  private static final List<String> SCENARIOS =
      List.of(
          "mailboxes",
          "envelopes",
          "keyed-envelopes",
          "queues",
          "lives",
          "pages",
          "sends",
          "keyed-sends",
          "one-client",
          "both",
          "topic-reads",
          "topic-reads-busy",
          "long-stream",
          MANY,
          MANY_AMQP);

  private final BenchForm form;
  private final Figures figures;
  private final List<String> scenarios;

  BuildComparison(BenchForm form, Figures figures) {
    this.form = form;
    this.figures = figures;
    this.scenarios = form.select(SCENARIOS);
  }

  void run(Path directory) {
    try (Servers earlier = Servers.earlier(directory, UnaryOperator.identity());
        Servers present = new Servers(directory.resolve("servers"))) {
      List<String> few = scenarios.stream().filter(scenario -> !scenario.startsWith(MANY)).toList();
      compare(few, withFewQueues("earlier", earlier), withFewQueues("present", present));
      // The queues would cost the other cases their background work.
      if (few.size() < scenarios.size()) {
        ManyQueues.make(earlier);
        ManyQueues.make(present);
      }
      if (scenarios.contains(MANY)) {
        compareMany(MANY, earlier, present, ManyQueues::overRest);
      }
      if (scenarios.contains(MANY_AMQP)) {
        List<Runnable> closes = new ArrayList<>();
        try {
          compareMany(
              MANY_AMQP, earlier, present, servers -> ManyQueues.overAmqp(servers, closes::add));
        } finally {
          closes.forEach(Runnable::run);
        }
      }
    }
  }

  private void compareMany(
      String scenario,
      Servers earlier,
      Servers present,
      Function<Servers, ManyQueues.Rounds> open) {
    // The idle consumers of an earlier release would slow down this set-up, so it is the first.
    Build ours = withManyQueues("present", present, earlier, open.apply(present));
    compare(
        List.of(scenario), withManyQueues("earlier", earlier, present, open.apply(earlier)), ours);
  }

  /**
   * One of the two builds.
   *
   * @param round runs one round of a scenario
   */
  private record Build(String name, Servers servers, Function<String, Lives> round) {}

  private Build withFewQueues(String name, Servers servers) {
    servers.rest().makeMailboxes(MAILBOX, form.connections());
    servers.queues().make(QUEUE, QUEUES);
    servers.queues().make(FILLED, QUEUES);
    servers.queues().make(STREAM);
    TopicReads topic = new TopicReads(servers.topics(), form);
    return new Build(
        name,
        servers,
        scenario ->
            switch (scenario) {
              case "topic-reads" -> Lives.of(topic.alone());
              case "topic-reads-busy" -> Lives.of(topic.besideAPublisher());
              default -> lives(scenario, servers, form);
            });
  }

  /** The other node is stopped in each round, because its timers would use the same processors. */
  private Build withManyQueues(
      String name, Servers servers, Servers other, ManyQueues.Rounds rounds) {
    return new Build(
        name, servers, scenario -> Lives.of(other.whileStopped(() -> rounds.run(form.round()))));
  }

  private void compare(List<String> cases, Build earlier, Build present) {
    warmUp(cases, List.of(earlier, present));
    for (String scenario : cases) {
      form.alternate(() -> measure(scenario, earlier), () -> measure(scenario, present));
      for (String figure : List.of("perSecond", "cpuMicrosServer", "cpuMicrosDatabase")) {
        String name = scenario + ".%s." + figure;
        figures.ratio(
            scenario + "." + figure, name.formatted("present"), name.formatted("earlier"));
      }
    }
  }

  private void measure(String scenario, Build build) {
    String figure = scenario + "." + build.name();
    if (scenario.equals(MANY_AMQP)) {
      // A node that was stopped first catches up with the timers of its idle consumers.
      figures.add(figure + ".catchingUp", build.round().apply(scenario).perSecond());
    }
    Servers.Cpu before = build.servers().cpu();
    Lives lives = build.round().apply(scenario);
    Servers.Cpu cpu = build.servers().cpu().since(before);
    figures.add(figure + ".perSecond", lives.perSecond());
    figures.add(figure + ".cpuMicrosServer", cpu.server().toNanos() / 1e3 / lives.count());
    figures.add(figure + ".cpuMicrosDatabase", cpu.database().toNanos() / 1e3 / lives.count());
  }

  /** The builds take turns, so that neither has been idle for long when the rounds begin. */
  private void warmUp(List<String> cases, List<Build> builds) {
    List<Consumer<Figures>> rounds = new ArrayList<>();
    for (String scenario : cases) {
      for (Build build : builds) {
        String name = scenario + "." + build.name();
        rounds.add(dropped -> dropped.add(name, build.round().apply(scenario).perSecond()));
      }
    }
    if (!rounds.isEmpty()) {
      new WarmUp(figures, form.warmUp()).inTurn(form.warmUp().multipliedBy(builds.size()), rounds);
    }
  }

  private static Lives lives(String scenario, Servers servers, BenchForm form) {
    int half = form.connections() / 2;
    return switch (scenario) {
      case "mailboxes" -> envelopes(servers, form, form.connections(), 100);
      case "envelopes" -> envelopes(servers, form, form.connections(), 1);
      case "keyed-envelopes" ->
          Lives.of(
              Load.closed(
                  form.connections(),
                  form.round(),
                  i -> servers.rest().withKeys().life(MAILBOX + i, 1)));
      case "queues" -> queues(servers, form, form.connections());
      case "lives" ->
          Lives.of(
              Load.closed(
                  form.connections(),
                  form.round(),
                  i -> QueueClient.life(servers.queues().openWithAcks(QUEUE + 0))));
      case "pages" -> pages(servers.queues(), form);
      case "sends" -> sends(servers.queues(), form, form.connections());
      case "keyed-sends" -> sends(servers.queues().withKeys(), form, form.connections());
      case "one-client" -> sends(servers.queues(), form, 1);
      case "long-stream" -> stream(servers, form);
      default -> {
        CompletableFuture<Lives> queues =
            CompletableFuture.supplyAsync(() -> queues(servers, form, half));
        yield envelopes(servers, form, half, 100).plus(queues.join());
      }
    };
  }

  private static Lives stream(Servers servers, BenchForm form) {
    Load load = MessageStream.run(form.round(), MessageStream.LONG, servers, STREAM);
    servers.queues().awaitEmpty(STREAM);
    return Lives.of(load);
  }

  private static Lives pages(RestQueues queues, BenchForm form) {
    return Lives.of(Load.closed(PAGE_CLIENTS, form.round(), i -> queues.pageLife(QUEUE + 0)));
  }

  private static Lives sends(RestQueues queues, BenchForm form, int clients) {
    return Lives.of(
        Load.closed(
            clients, form.round(), i -> QueueClient.enqueuer(queues.open(FILLED + i % QUEUES))));
  }

  private static Lives envelopes(Servers servers, BenchForm form, int clients, int together) {
    return Lives.of(
        Load.closed(clients, form.round(), i -> servers.rest().life(MAILBOX + i, together)));
  }

  private static Lives queues(Servers servers, BenchForm form, int clients) {
    return Lives.of(
        Load.closed(
            clients,
            form.round(),
            i -> QueueClient.life(servers.queues().open(QUEUE + i % QUEUES))));
  }

  /** The envelopes and messages that went through a scenario. */
  private record Lives(double perSecond, long count) {
    static Lives of(Load load) {
      return new Lives(load.perSecond(), load.messages());
    }

    Lives plus(Lives others) {
      return new Lives(perSecond + others.perSecond, count + others.count);
    }
  }
}
