package io.restante.bench;

import io.restante.bench.atomic.CommandBench;
import io.restante.bench.client.ClientBench;
import io.restante.bench.fleet.BackendBench;
import io.restante.bench.fleet.FleetBench;
import io.restante.bench.fleet.FollowUpBench;
import io.restante.bench.queue.AmqpBench;
import io.restante.bench.queue.AmqpSystems;
import io.restante.bench.queue.ElasticMqSystem;
import io.restante.bench.queue.QueueBench;
import io.restante.bench.queue.QueuePeers;
import io.restante.bench.queue.SubqueueBench;
import io.restante.bench.schedule.ScheduleBench;
import io.restante.bench.step.StepBench;
import io.restante.bench.topic.TopicBench;
import io.restante.bench.topic.TopicGrowth;
import io.restante.bench.transfer.PushBench;
import io.restante.bench.transfer.TransferBench;
import io.restante.bench.wide.WideBench;
import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** The main class of the benchmark, with the scenarios of mailboxes. */
public final class Bench {
  private static final int WEBHOOK_CALLS = 100_000;

  private final BenchForm form;
  private final RestSystem rest;
  private final JdbcSystem jdbc;
  private final ElasticMqSystem elasticMq;
  private final Figures figures;
  private final Costs costs;

  private Bench(BenchForm form, Servers servers, ElasticMqSystem elasticMq, Figures figures) {
    this.form = form;
    this.figures = figures;
    this.costs = new Costs(servers, figures);
    this.rest = servers.rest();
    this.jdbc = servers.jdbc();
    this.elasticMq = elasticMq;
  }

  public static void main(String[] arguments) throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(Bench::killServers));
    BenchForm form = BenchForm.current();
    Path directory = Path.of(System.getProperty("bench.directory", "target"));
    if (form.name().equals("wide")) {
      System.exit(WideBench.run(form, directory) ? 0 : 1);
    }
    Figures figures = new Figures();
    Path nodes = directory.resolve("servers");
    switch (form.name()) {
      case "builds" -> new BuildComparison(form, figures).run(directory);
      case "metrics" -> new MetricsBench(form, figures).run(directory);
      case "start" -> new StartBench(form, figures).run(nodes);
      case "growth" -> new QueueGrowth(form, figures).run(nodes);
      case "follow-up" -> FollowUpBench.run(form, figures, directory);
      case "backend" -> BackendBench.run(form, figures, directory);
      case "fleet" -> {
        try (Servers servers =
            System.getProperty("bench.earlier", "").isEmpty()
                ? new Servers(nodes, FleetBench::configured)
                : Servers.earlier(directory, FleetBench::configured)) {
          FleetBench.run(form, new Costs(servers, figures), directory);
        }
      }
      default -> {
        try (Servers servers = new Servers(nodes, node -> configured(node, form))) {
          runOn(servers, form, directory, figures);
        }
      }
    }
    Report report = new Report(form, figures);
    System.out.println(report.table());
    report.write(directory);
  }

  /** The servers have their own sessions, so Ctrl-C would not end them. */
  private static void killServers() {
    ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
  }

  /** Lets the node run message-driven beans, if the form measures them. */
  private static WildFlyServer.Builder configured(WildFlyServer.Builder node, BenchForm form) {
    return List.of("step", "comparison").contains(form.name())
        ? node.alsoConfiguredBy("93-default-jms").alsoConfiguredBy("step-pools")
        : node;
  }

  private static void runSteps(StepBench steps, BenchForm form, Path directory) {
    List<String> cases = form.select(StepBench.names());
    if (System.getProperty("bench.earlier", "").isEmpty()) {
      steps.run(directory, cases);
    } else {
      try (Servers earlier = Servers.earlier(directory, node -> configured(node, form))) {
        steps.runBeside(earlier, cases);
      }
    }
  }

  private static void runOn(Servers servers, BenchForm form, Path directory, Figures figures)
      throws IOException {
    Costs costs = new Costs(servers, figures);
    switch (form.name()) {
      case "comparison" -> PeerComparison.run(form, costs, directory);
      case "amqp" ->
          AmqpBench.run(
              form, costs, directory, form.select(AmqpBench.CASES), form.systems(AmqpSystems.ALL));
      case "step" -> runSteps(new StepBench(form, servers, figures), form, directory);
      case "topics" -> new TopicBench(form, servers, directory, figures).run();
      case "commands" -> new CommandBench(form, servers, figures).run();
      case "schedules" -> new ScheduleBench(form, servers, figures).run();
      case "transfers" -> new TransferBench(form, servers, figures).run();
      case "push" -> new PushBench(form, servers, figures).run();
      case "subqueues" -> new SubqueueBench(form, servers, figures).run();
      case "console" -> new ConsoleBench(form, servers, figures).run();
      case "client" -> new ClientBench(form, servers, figures).run();
      case "topic-growth" -> new TopicGrowth(form, servers, figures).run();
      default -> measure(form, servers, directory, figures);
    }
  }

  /** Measures queues or mailboxes. */
  private static void measure(BenchForm form, Servers servers, Path directory, Figures figures) {
    try (ElasticMqSystem elasticMq = ElasticMqSystem.in(directory.resolve("elasticmq"))) {
      if (form.name().contains("queues") || form.isForOneClient()) {
        try (QueuePeers peers = new QueuePeers(directory, servers, elasticMq, figures)) {
          new QueueBench(form, servers.queues(), peers, new Costs(servers, figures), figures).run();
        }
      } else {
        new Bench(form, servers, elasticMq, figures).run();
      }
    }
  }

  private void run() {
    if (form.name().equals("webhooks")) {
      webhooks();
      return;
    }
    makeMailboxes();
    warmUp();
    if (form.isForProfiler()) {
      forProfiler();
      return;
    }
    for (int round = 0; round < form.rounds(); round++) {
      singleSubmits(round);
      otherWrites();
    }
    figures.ratio("submit.single.vsJdbc", "submit.single.restante", "submit.single.jdbc");
    figures.ratio(
        "submit.oneMailbox.vsJdbc", "submit.oneMailbox.restante", "submit.oneMailbox.jdbc");
    figures.ratio("submit.batch.vsJdbc", "submit.batch.restante", "submit.single.jdbc");
    figures.ratio("submit.single.vsElasticmq", "submit.single.restante", "submit.single.elasticmq");
    figures.ratio("life.vsJdbc", "life.restante", "life.jdbc");
    latencies();
    fairness();
    growth();
  }

  /**
   * Measures the cost of webhooks. Submits to mailboxes without webhooks first, and then at least a
   * hundred thousand envelopes to as many mailboxes with one. Reports the cost of a submit, and the
   * number of calls that the receiver got.
   */
  private void webhooks() {
    rest.makeMailboxes("quiet-", form.mailboxes());
    rest.makeMailboxes("webhook-", form.mailboxes());
    try (WebhookReceiver receiver = new WebhookReceiver()) {
      rest.registerWebhooks("webhook-", form.mailboxes(), receiver.url());
      for (String prefix : List.of("quiet-", "webhook-")) {
        new WarmUp(figures)
            .load(
                "submit." + prefix,
                form.warmUp().dividedBy(2),
                () -> submit(prefix, form.mailboxes(), form.round()));
      }
      long before = receiver.awaitQuiet();
      costs.measure("submit.quiet", () -> submit("quiet-", form.mailboxes(), form.round()));
      double submits = 0;
      while (submits < WEBHOOK_CALLS) {
        Load load =
            costs.measure(
                "submit.webhooks", () -> submit("webhook-", form.mailboxes(), form.round()));
        submits += load.messages();
      }
      long during = receiver.calls() - before;
      long calls = receiver.awaitQuiet() - before;
      figures.note(
          "webhooks",
          "%,.0f submits to %,d mailboxes: %,d webhook calls, %,d of them after the last submit"
              .formatted(submits, form.mailboxes(), calls, calls - during));
    }
  }

  private void forProfiler() {
    for (int round = 0; round < form.rounds(); round++) {
      if (form.name().equals("profile-batch")) {
        batchSubmits();
      } else {
        singleSubmits(round);
      }
    }
  }

  private void makeMailboxes() {
    rest.makeMailboxes("rest-", form.mailboxes());
    rest.makeMailboxes("jdbc-", form.mailboxes());
    rest.makeMailboxes("one-rest-", 1);
    rest.makeMailboxes("one-jdbc-", 1);
    rest.makeMailboxes("flood-", 1);
    rest.makeMailboxes("life-rest-", form.connections());
    rest.makeMailboxes("life-jdbc-", form.connections());
  }

  private void warmUp() {
    WarmUp warmUp = new WarmUp(figures);
    Duration each = form.warmUp().dividedBy(5);
    warmUp.load(
        "submit.single.restante",
        each.multipliedBy(3),
        () -> submit("rest-", form.mailboxes(), form.round()));
    warmUp.load("submit.batch.restante", each, () -> batch(form.round()));
    warmUp.load("life.restante", each, () -> closed(i -> rest.life("life-rest-" + i, 100)));
    warmUp.load("submit.single.elasticmq", each, () -> closed(i -> elasticMq.sender()));
    warmUp.load(
        "submit.single.jdbc",
        Duration.ZERO,
        () -> closed(jdbcSubmitters("jdbc-", form.mailboxes())));
  }

  private void singleSubmits(int round) {
    Load single =
        costs.measure("submit.single", () -> submit("rest-", form.mailboxes(), form.round()));
    figures.note("submit.single.restante ms, round " + round, single.percentiles());
    figures.add(
        "submit.single.jdbc", closed(jdbcSubmitters("jdbc-", form.mailboxes())).perSecond());
  }

  private void batchSubmits() {
    costs.measure("submit.batch", () -> batch(form.round()));
  }

  private void otherWrites() {
    figures.add("submit.single.elasticmq", closed(i -> elasticMq.sender()).perSecond());
    figures.add("submit.oneMailbox.restante", submit("one-rest-", 1, form.round()).perSecond());
    figures.add("submit.oneMailbox.jdbc", closed(jdbcSubmitters("one-jdbc-", 1)).perSecond());
    batchSubmits();
    figures.add("life.restante", closed(i -> rest.life("life-rest-" + i, 100)).perSecond());
    figures.add("life.jdbc", closed(i -> jdbc.life("life-jdbc-" + i)).perSecond());
  }

  private void latencies() {
    for (int offered : new int[] {500, 1_000}) {
      Load load =
          Load.paced(
              form.connections(),
              form.round(),
              offered,
              i -> rest.submitter("rest-", form.mailboxes(), i));
      figures.note(
          "submit at " + offered + "/s, ms",
          load.percentiles() + ", done %.0f/s, errors 0".formatted(load.perSecond()));
    }
  }

  /**
   * Measures the latency of a few submits to many mailboxes, alone and beside a flood of submits to
   * one mailbox. A submit that shares its worker with the flood waits for the batch that is
   * running, and is in the next one. This also applies to each submit of the flood. So the few
   * submits may be as slow as the flood, but not slower.
   */
  private void fairness() {
    for (int round = 0; round < form.rounds(); round++) {
      figures.addMillis("fairness.alone", trickle());
      CompletableFuture<Load> flood =
          CompletableFuture.supplyAsync(() -> closed(i -> rest.submitter("flood-", 1, i)));
      figures.addMillis("fairness.besideFlood", trickle());
      figures.addMillis("fairness.floodItself", flood.join());
    }
  }

  /**
   * Submits at a low rate. There are enough connections that each is idle when its next submit is
   * due.
   */
  private Load trickle() {
    return Load.paced(
        form.connections() / 2,
        form.round(),
        100,
        i -> rest.submitter("rest-", form.mailboxes(), i));
  }

  /** Measures each amount of stored envelopes in a new mailbox. */
  private void growth() {
    for (int stored : form.stored()) {
      grown("envelope", stored, "%,d pending".formatted(stored));
    }
    int limit = form.stored()[form.stored().length - 1];
    grown("tombstone", limit, "%,d tombstones".formatted(limit));
  }

  private void grown(String table, int rows, String state) {
    String prefix = "grown-" + table + "-" + rows + "-";
    rest.makeMailboxes(prefix, 1);
    jdbc.fill(table, prefix + "0", 0, rows);
    Load submits = submit(prefix, 1, form.round());
    Load pulls = Load.closed(4, form.round(), i -> rest.puller(prefix + "0"));
    figures.note(
        "growth with " + state,
        "submits %,.0f/s (ms: %s), pages of 100 %,.0f/s (ms: %s)"
            .formatted(
                submits.perSecond(),
                submits.percentiles(),
                pulls.perSecond(),
                pulls.percentiles()));
  }

  private Load submit(String prefix, int mailboxes, Duration time) {
    return Load.closed(form.connections(), time, i -> rest.submitter(prefix, mailboxes, i));
  }

  private Load batch(Duration time) {
    return Load.closed(
        Math.min(8, form.connections()),
        time,
        i -> rest.batchSubmitter("rest-", form.mailboxes(), i));
  }

  private Load closed(IntFunction<Client> clients) {
    return Load.closed(form.connections(), form.round(), clients);
  }

  private IntFunction<Client> jdbcSubmitters(String prefix, int mailboxes) {
    return i -> jdbc.submitter(prefix, mailboxes, i);
  }
}
