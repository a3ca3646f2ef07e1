package io.restante.bench.topic;

import io.restante.bench.ArtemisServer;
import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import io.restante.bench.WarmUp;
import io.restante.bench.topic.RestTopics.Group;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * The comparisons of topics with other systems. In each round of a case, its sides run one after
 * the other.
 *
 * <p>All clients of a system use the same topic. This is the worst case for Restante, which keeps
 * the counters of a topic in one row.
 */
public final class TopicBench {
  /** The payload of each event: 1,024 characters, which need no escapes in JSON. */
  static final String PAYLOAD = Texts.random(RestSystem.BODY_BYTES);

  /** The number of events in a batch and on a page. */
  static final int PAGE = 100;

  private static final int GROUPS = 10;

  private final BenchForm form;
  private final RestTopics rest;
  private final Servers servers;
  private final Path directory;
  private final Figures figures;
  private final int stock;
  private Duration warmUpOfCase;

  public TopicBench(BenchForm form, Servers servers, Path directory, Figures figures) {
    this.form = form;
    this.rest = servers.topics();
    this.servers = servers;
    this.directory = directory;
    this.figures = figures;
    this.stock = form.stored()[0];
  }

  /**
   * Runs the selected cases. A third of the warm-up is for Restante alone, which has the most code
   * to compile. The cases share the rest.
   */
  public void run() {
    try (KafkaTopics kafka = new KafkaTopics(directory.resolve("kafka"))) {
      Map<String, Runnable> cases = new LinkedHashMap<>();
      cases.put("queues", this::queues);
      cases.put("publish", () -> publish(kafka));
      cases.put("read", () -> read(kafka));
      cases.put("receive", () -> receive(kafka));
      cases.put("deliver", this::deliver);
      cases.put("groups", this::idleGroups);
      List<Runnable> selected = form.select(cases);
      warmUpOfCase = form.warmUp().multipliedBy(2).dividedBy(3L * selected.size());
      kafka.awaitReady();
      String topic = rest.newTopic();
      Load.closed(form.connections(), form.warmUp().dividedBy(3), i -> rest.publisher(topic));
      selected.forEach(Runnable::run);
    }
  }

  private void queues() {
    String topic = rest.newTopic();
    rest.newGroups(topic, GROUPS, "");
    servers.queues().make("copy-", GROUPS);
    rounds(
        costs -> {
          costs.measure("topic.tenGroups", () -> load(i -> rest.publisher(topic)));
          costs.measure(
              "topic.tenQueues", () -> load(i -> servers.queues().copier("copy-", GROUPS)));
        });
    figures.ratio(
        "topic.tenGroups.vsQueues", "topic.tenGroups.restante", "topic.tenQueues.restante");
  }

  private void publish(KafkaTopics kafka) {
    String topic = rest.newTopic();
    String jdbcTopic = rest.newTopic();
    JdbcTopics jdbc = new JdbcTopics(servers.jdbc());
    rounds(
        costs -> {
          // The operating system writes these events to disk later. The next load is in no ratio.
          costs.measureOther(
              "topic.publish.kafkaUnflushed",
              kafka::cpu,
              () -> load(i -> kafka.publisher(KafkaTopics.UNFLUSHED)));
          costs.measure(
              "topic.publish.batchesOf100",
              () ->
                  Load.closed(RestTopics.BATCHERS, form.round(), i -> rest.batchPublisher(topic)));
          costs.measure("topic.publish", () -> load(i -> rest.publisher(topic)));
          costs.measureOther(
              "topic.publish.jdbc",
              () -> servers.cpu().database(),
              () -> load(i -> jdbc.publisher(jdbcTopic)));
          costs.measureOther(
              "topic.publish.kafka",
              kafka::cpu,
              () -> load(i -> kafka.publisher(KafkaTopics.FLUSHED)));
        });
    ratio("publish", "jdbc");
    ratio("publish", "kafka");
    ratio("publish", "kafkaUnflushed");
  }

  private void read(KafkaTopics kafka) {
    String topic = rest.filled(stock);
    String theirs = kafka.filled(stock);
    rounds(
        costs -> {
          costs.measure("topic.read", () -> load(i -> rest.reader(topic)));
          costs.measureOther("topic.read.kafka", kafka::cpu, () -> load(i -> kafka.reader(theirs)));
        });
    ratio("read", "kafka");
  }

  private void receive(KafkaTopics kafka) {
    String topic = rest.filled(stock);
    String theirs = kafka.filled(stock);
    rounds(
        costs -> {
          Group group = rest.newGroup(topic, "");
          costs.measure("topic.receiveAck", () -> load(i -> rest.consumer(group, PAGE)));
          List<Client> consumers = kafka.shareGroup(theirs, form.connections(), stock);
          costs.measureOther("topic.receiveAck.kafka", kafka::cpu, () -> load(consumers::get));
        });
    ratio("receiveAck", "kafka");
  }

  /** Measures until all events are delivered, so that Artemis is empty for the next round. */
  private void deliver() {
    int events = stock / GROUPS / PAGE * PAGE;
    try (ArtemisServer server = new ArtemisServer(directory.resolve("artemis"))) {
      String topic = rest.filled(events);
      ArtemisTopic artemis = new ArtemisTopic(server, GROUPS);
      rounds(
          costs -> {
            List<Group> groups = rest.newGroups(topic, GROUPS, "");
            costs.measure(
                "topic.deliver", () -> deliverAll(events, i -> rest.consumer(groups.get(i), PAGE)));
            artemis.fill(events);
            costs.measureOther(
                "topic.deliver.artemis", server::cpu, () -> deliverAll(events, artemis::consumer));
          });
    }
    ratio("deliver", "artemis");
  }

  private Load deliverAll(int events, IntFunction<Client> consumerOfGroup) {
    Load load = Load.untilDone(form.connections(), i -> consumerOfGroup.apply(i % GROUPS));
    if (load.messages() != (long) events * GROUPS) {
      throw new IllegalStateException(
          "There were %d deliveries instead of %d.".formatted(load.messages(), events * GROUPS));
    }
    return load;
  }

  private void idleGroups() {
    String topic = rest.newTopic();
    String plain = rest.newTopic();
    rest.newGroups(topic, form.groups(), "");
    rounds(
        costs -> {
          costs.measure("topic.idleGroups", () -> load(i -> rest.publisher(topic)));
          costs.measure("topic.noGroups", () -> load(i -> rest.publisher(plain)));
        });
    figures.ratio(
        "topic.idleGroups.vsNone", "topic.idleGroups.restante", "topic.noGroups.restante");
  }

  /** Runs rounds for the warm-up, whose figures are dropped, and then the measured ones. */
  private void rounds(Consumer<Costs> round) {
    new WarmUp(figures).rounds(warmUpOfCase, dropped -> round.accept(new Costs(servers, dropped)));
    for (int i = 0; i < form.rounds(); i++) {
      round.accept(new Costs(servers, figures));
    }
  }

  /** Adds a ratio, such as {@code topic.publish.vsKafka}. */
  private void ratio(String scenario, String other) {
    String figure = "topic." + scenario;
    figures.ratio(
        "%s.vs%s%s".formatted(figure, Character.toUpperCase(other.charAt(0)), other.substring(1)),
        figure + ".restante",
        figure + "." + other);
  }

  private Load load(IntFunction<Client> clients) {
    return Load.closed(form.connections(), form.round(), clients);
  }
}
