package io.restante.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The scenarios of a benchmark and their size.
 *
 * @param name the value of the system property {@code bench.form}
 * @param rounds the number of rounds of each scenario, whose median is the result
 * @param round the duration of a round
 * @param warmUp how long Restante is under load at least, before its {@link WarmUp} can end
 * @param connections the number of clients
 * @param mailboxes the number of mailboxes
 * @param stored the numbers of envelopes, messages, events or records that the scenarios store, in
 *     ascending order
 */
public record BenchForm(
    String name,
    int rounds,
    Duration round,
    Duration warmUp,
    int connections,
    int mailboxes,
    int... stored) {

  /** Returns true if one scenario is repeated, so that a profiler can be attached. */
  public boolean isForProfiler() {
    return name.startsWith("profile");
  }

  /** Returns true if the repeated scenario receives and acknowledges messages. */
  public boolean isForReceiveProfiler() {
    return name.equals("profile-queues-receive");
  }

  /** Returns true if the repeated scenario submits batches of a hundred envelopes. */
  boolean isForBatchProfiler() {
    return name.equals("profile-batch");
  }

  /** Returns true if only the cost of webhooks is measured. */
  boolean isForWebhooks() {
    return name.equals("webhooks");
  }

  /** Returns true if queues are measured instead of mailboxes. */
  boolean isForQueues() {
    return name.contains("queues") || isForOneClient();
  }

  /** Returns true if queues are measured with a single client. */
  public boolean isForOneClient() {
    return name.equals("one-client");
  }

  /** Returns true if queues are measured over AMQP. */
  boolean isForAmqp() {
    return name.equals("amqp");
  }

  /** Returns true if the transactions of a message-driven bean are measured. */
  boolean isForSteps() {
    return name.equals("step");
  }

  /** Returns true if the speed after a start is measured. */
  boolean isForStart() {
    return name.equals("start");
  }

  /** Returns true if topics are measured instead of mailboxes. */
  boolean isForTopics() {
    return name.equals("topics");
  }

  /** Returns true if atomic commands and records are measured. */
  boolean isForCommands() {
    return name.equals("commands");
  }

  /** Returns true if schedules are measured. */
  boolean isForSchedules() {
    return name.equals("schedules");
  }

  /** Returns true if forwards are measured. */
  boolean isForTransfers() {
    return name.equals("transfers");
  }

  /** Returns true if the Restante console is measured. */
  boolean isForConsole() {
    return name.equals("console");
  }

  /** Returns true if the cost of metrics and traces is measured. */
  boolean isForMetrics() {
    return name.equals("metrics");
  }

  /** Returns true if the Java client is measured. */
  boolean isForClient() {
    return name.equals("client");
  }

  /** Returns true if topics in demanding states are compared with plain ones. */
  boolean isForTopicGrowth() {
    return name.equals("topic-growth");
  }

  /** Returns the number of idle groups of a topic. */
  public int groups() {
    return numbers("bench.groups").map(number -> number[0]).orElse(10_000);
  }

  /** Returns how long a snapshot is open before the first measurement. */
  public Duration snapshot() {
    return Duration.ofSeconds(numbers("bench.snapshot").map(number -> number[0]).orElse(600));
  }

  /** Returns the cases that {@code bench.cases} names, or all of them. */
  public List<Runnable> select(Map<String, Runnable> cases) {
    return select(List.copyOf(cases.keySet())).stream().map(cases::get).toList();
  }

  /** Returns the names that {@code bench.cases} has, or all of them. */
  public List<String> select(List<String> all) {
    return names("bench.cases", all);
  }

  /** Returns the names that {@code bench.systems} has, or all of them. */
  public List<String> systems(List<String> all) {
    return names("bench.systems", all);
  }

  /** Returns the numbers of clients that {@code bench.connections} has, or one and all. */
  public int[] clients() {
    return numbers("bench.connections").orElse(new int[] {1, connections});
  }

  private static List<String> names(String property, List<String> all) {
    List<String> names = text(property).map(text -> List.of(text.split(","))).orElse(all);
    if (!all.containsAll(names)) {
      throw new IllegalArgumentException(property + " takes these names: " + all);
    }
    return names;
  }

  /**
   * Runs all sides in each round. They take turns to be first, as a load leaves work to MariaDB.
   */
  public void alternate(Runnable... sides) {
    for (int round = 0; round < rounds; round++) {
      for (int side = 0; side < sides.length; side++) {
        sides[(round + side) % sides.length].run();
      }
    }
  }

  /** Returns true if priorities and fairness keys are measured. */
  boolean isForSubqueues() {
    return name.equals("subqueues");
  }

  /** Returns true if two ways to store the turns of subqueues are compared. */
  boolean isForTurns() {
    return name.equals("turns");
  }

  /** Returns true if pushes are measured. */
  boolean isForPush() {
    return name.equals("push");
  }

  /** Returns true if an earlier build is compared with the current one. */
  boolean isForBuilds() {
    return name.equals("builds");
  }

  /** Returns true if the cost of queues is measured as the work grows. */
  boolean isForGrowth() {
    return name.equals("growth");
  }

  /**
   * Returns the form that {@code bench.form} selects. Its size is changed by {@code bench.rounds},
   * {@code bench.round} and {@code bench.warm-up} in seconds, and {@code bench.stored}.
   */
  static BenchForm current() {
    BenchForm form = selected();
    Optional<int[]> rounds = numbers("bench.rounds");
    Optional<int[]> round = numbers("bench.round");
    Optional<int[]> warmUp = numbers("bench.warm-up");
    Optional<int[]> stored = numbers("bench.stored");
    return new BenchForm(
        form.name,
        rounds.map(number -> number[0]).orElse(form.rounds),
        round.map(number -> Duration.ofSeconds(number[0])).orElse(form.round),
        warmUp.map(number -> Duration.ofSeconds(number[0])).orElse(form.warmUp),
        form.connections,
        form.mailboxes,
        stored.orElse(form.stored));
  }

  /** Returns the numbers of a system property, such as {@code 1,10000}. */
  static Optional<int[]> numbers(String property) {
    return text(property)
        .map(text -> Stream.of(text.split(",")).mapToInt(Integer::parseInt).toArray());
  }

  private static Optional<String> text(String property) {
    return Optional.ofNullable(System.getProperty(property)).filter(text -> !text.isBlank());
  }

  private static BenchForm selected() {
    return switch (System.getProperty("bench.form", "full")) {
      case "full" ->
          new BenchForm(
              "full",
              5,
              Duration.ofSeconds(8),
              Duration.ofSeconds(180),
              64,
              1_000,
              0,
              100_000,
              1_000_000);
      case "quick" ->
          new BenchForm("quick", 5, Duration.ofSeconds(5), Duration.ofSeconds(120), 64, 1_000, 0);
      case "profile", "profile-batch" ->
          new BenchForm(
              System.getProperty("bench.form"),
              5,
              Duration.ofSeconds(8),
              Duration.ofSeconds(120),
              64,
              1_000,
              0);
      case "queues" ->
          new BenchForm(
              "queues",
              5,
              Duration.ofSeconds(5),
              Duration.ofSeconds(120),
              64,
              0,
              0,
              100_000,
              1_000_000);
      case "topics" ->
          new BenchForm(
              "topics", 10, Duration.ofSeconds(5), Duration.ofSeconds(180), 64, 0, 100_000);
      case "one-client" ->
          new BenchForm("one-client", 7, Duration.ofSeconds(3), Duration.ofSeconds(120), 1, 0, 0);
      case "amqp" ->
          new BenchForm("amqp", 3, Duration.ofSeconds(2), Duration.ofSeconds(60), 64, 0, 0);
      case "step" ->
          new BenchForm("step", 5, Duration.ofSeconds(2), Duration.ofSeconds(60), 16, 0, 0);
      case "start" ->
          new BenchForm("start", 3, Duration.ofSeconds(10), Duration.ofSeconds(150), 64, 0, 0);
      case "commands" ->
          new BenchForm(
              "commands", 10, Duration.ofSeconds(2), Duration.ofSeconds(140), 64, 0, 1_000_000);
      case "schedules" ->
          new BenchForm(
              "schedules", 2, Duration.ofSeconds(4), Duration.ofSeconds(30), 64, 0, 100_000);
      case "transfers" ->
          new BenchForm(
              "transfers", 10, Duration.ofSeconds(2), Duration.ofSeconds(80), 4, 0, 10_000);
      case "topic-growth" ->
          new BenchForm(
              "topic-growth",
              10,
              Duration.ofSeconds(5),
              Duration.ofSeconds(180),
              64,
              0,
              1_000_000,
              10_000_000);
      case "profile-queues-enqueue", "profile-queues-receive" ->
          new BenchForm(
              System.getProperty("bench.form"),
              5,
              Duration.ofSeconds(12),
              Duration.ofSeconds(100),
              64,
              0,
              250_000);
      case "webhooks" ->
          new BenchForm(
              "webhooks", 1, Duration.ofSeconds(20), Duration.ofSeconds(60), 64, 1_000, 0);
      case "client" ->
          new BenchForm("client", 10, Duration.ofSeconds(1), Duration.ofSeconds(300), 64, 0, 5_000);
      case "console" ->
          new BenchForm(
              "console", 10, Duration.ofSeconds(5), Duration.ofSeconds(150), 64, 0, 1_000_000);
      case "metrics" ->
          new BenchForm(
              "metrics", 50, Duration.ofSeconds(2), Duration.ofSeconds(60), 64, 0, 50_000);
      case "subqueues" ->
          new BenchForm("subqueues", 10, Duration.ofSeconds(3), Duration.ofSeconds(90), 64, 0);
      case "turns" ->
          new BenchForm("turns", 10, Duration.ofSeconds(1), Duration.ofSeconds(10), 1, 0);
      case "push" ->
          new BenchForm("push", 6, Duration.ofSeconds(2), Duration.ofSeconds(60), 32, 0, 5_000);
      case "builds" ->
          new BenchForm("builds", 10, Duration.ofSeconds(5), Duration.ofSeconds(90), 64, 64);
      case "growth" ->
          new BenchForm(
              "growth",
              3,
              Duration.ofSeconds(10),
              Duration.ofSeconds(120),
              64,
              0,
              0,
              1_000_000,
              10_000_000);
      default ->
          throw new IllegalArgumentException(
              "bench.form is quick, full, builds, growth, webhooks, queues, one-client, start,"
                  + " amqp, step, subqueues, turns, push, topics, topic-growth,"
                  + " commands, schedules, transfers, client, console, metrics, profile,"
                  + " profile-batch, profile-queues-enqueue or profile-queues-receive");
    };
  }
}
