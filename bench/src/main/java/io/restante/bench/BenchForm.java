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

  /** Returns true if queues are measured with a single client. */
  public boolean isForOneClient() {
    return name.equals("one-client");
  }

  /** Returns the number of idle groups of a topic. */
  public int groups() {
    return number("bench.groups", 10_000);
  }

  /** Returns how long a snapshot is open before the first measurement. */
  public Duration snapshot() {
    return Duration.ofSeconds(number("bench.snapshot", 600));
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

  /** Returns the first number of a system property. */
  public static int number(String property, int otherwise) {
    return numbers(property).map(number -> number[0]).orElse(otherwise);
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
    String name = System.getProperty("bench.form", "full");
    return switch (name) {
      case "comparison" -> of(name, 5, 5, 60, 64, 0);
      case "full" -> of(name, 5, 8, 180, 64, 1_000, 0, 100_000, 1_000_000);
      case "quick" -> of(name, 5, 5, 120, 64, 1_000, 0);
      case "profile", "profile-batch" -> of(name, 5, 8, 120, 64, 1_000, 0);
      case "queues" -> of(name, 5, 5, 120, 64, 0, 0, 100_000, 1_000_000);
      case "topics" -> of(name, 10, 5, 180, 64, 0, 100_000);
      case "one-client" -> of(name, 7, 3, 120, 1, 0, 0);
      case "amqp" -> of(name, 3, 2, 60, 64, 0, 0);
      case "step" -> of(name, 5, 2, 60, 16, 0, 0);
      case "start" -> of(name, 3, 10, 150, 64, 0, 0);
      case "commands" -> of(name, 10, 2, 140, 64, 0, 1_000_000);
      case "schedules" -> of(name, 2, 4, 30, 64, 0, 100_000);
      case "transfers" -> of(name, 10, 2, 80, 4, 0, 10_000);
      case "topic-growth" -> of(name, 10, 5, 180, 64, 0, 1_000_000, 10_000_000);
      case "profile-queues-enqueue", "profile-queues-receive" ->
          of(name, 5, 12, 100, 64, 0, 250_000);
      case "webhooks" -> of(name, 1, 20, 60, 64, 1_000, 0);
      case "client" -> of(name, 10, 1, 300, 64, 0, 5_000);
      case "console" -> of(name, 10, 5, 150, 64, 0, 1_000_000);
      case "metrics" -> of(name, 50, 2, 60, 64, 0, 50_000);
      case "subqueues" -> of(name, 10, 3, 90, 64, 0);
      case "push" -> of(name, 6, 2, 60, 32, 0, 5_000);
      case "fleet" -> of(name, 5, 5, 60, 64, 0, 1_000_000);
      case "follow-up" -> of(name, 5, 5, 90, 64, 0, 120_000);
      case "backend" -> of(name, 4, 6, 80, 64, 0, 120_000);
      case "wide" -> of(name, 1, 0, 20, 8, 0);
      case "builds" -> of(name, 10, 5, 90, 64, 64);
      case "growth" -> of(name, 3, 10, 120, 64, 0, 0, 1_000_000, 10_000_000);
      default ->
          throw new IllegalArgumentException(
              "bench.form is comparison, quick, full, builds, growth, webhooks, queues, one-client, start,"
                  + " fleet, follow-up, backend, amqp, step, subqueues, push, topics, topic-growth,"
                  + " commands, schedules, transfers, client, console, metrics, wide, profile,"
                  + " profile-batch, profile-queues-enqueue or profile-queues-receive");
    };
  }

  private static BenchForm of(
      String name,
      int rounds,
      int roundSeconds,
      int warmUpSeconds,
      int connections,
      int mailboxes,
      int... stored) {
    return new BenchForm(
        name,
        rounds,
        Duration.ofSeconds(roundSeconds),
        Duration.ofSeconds(warmUpSeconds),
        connections,
        mailboxes,
        stored);
  }
}
