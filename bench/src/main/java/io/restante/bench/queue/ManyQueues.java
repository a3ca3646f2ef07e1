package io.restante.bench.queue;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The load of the case {@code many-queues}: the life of single messages, in 10,000 queues. */
public final class ManyQueues {
  public static final int QUEUES = BenchForm.number("bench.queues", 10_000);
  private static final int CLIENTS = 64;
  private static final String PREFIX = "many-";

  private ManyQueues() {}

  /** Runs rounds of the load on one system. */
  public interface Rounds {
    Load run(Duration time);
  }

  /** Lets each client use a random queue of Restante over REST. */
  public static Rounds overRest(Servers servers) {
    RestQueues rest = servers.queues();
    return time ->
        Load.closed(
            CLIENTS, time, i -> QueueClient.life(rest.openAny(PREFIX, QUEUES, System.nanoTime())));
  }

  /** Gives each client its own share of the queues of Restante, over AMQP. */
  public static Rounds overAmqp(Servers servers, Consumer<Runnable> atEnd) {
    return of(JmsQueues.of(servers, 1)::open, atEnd);
  }

  /** Opens an AMQP consumer for each of the first queues, and closes them after the work. */
  public static void withConsumers(Servers servers, int consumers, Runnable work) {
    List<String> queues = names();
    int connections = Math.min(CLIENTS, consumers);
    List<JMSContext> open =
        IntStream.range(0, connections)
            .parallel()
            .mapToObj(
                i -> queues.subList(i * consumers / connections, (i + 1) * consumers / connections))
            .map(JmsQueues.of(servers, 1)::consume)
            .toList();
    try {
      work.run();
      // This fails if the node has closed a connection.
      open.forEach(JMSContext::start);
    } finally {
      open.forEach(JMSContext::close);
    }
  }

  /**
   * Gives each client its own share of the queues. Its connection and its consumers stay open for
   * all rounds, because brokers are slow to open them.
   *
   * @param atEnd gets the task that closes the connections
   */
  static Rounds of(Function<List<String>, QueueSession> open, Consumer<Runnable> atEnd) {
    List<Client> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> QueueClient.life(open.apply(names(i, CLIENTS))))
            .toList();
    atEnd.accept(() -> clients.forEach(Client::close));
    // A client opens the consumer of a queue with its first message there.
    Load.untilDone(
        CLIENTS,
        i -> Client.times(new AtomicInteger(QUEUES / CLIENTS + 1), keptOpen(clients.get(i))));
    return time -> Load.closed(CLIENTS, time, i -> keptOpen(clients.get(i)));
  }

  /** Creates the queues in Restante. */
  public static void make(Servers servers) {
    servers.grantConsume();
    servers.queues().make(PREFIX, QUEUES);
  }

  static List<String> names() {
    return names(0, 1);
  }

  private static List<String> names(int first, int step) {
    return IntStream.iterate(first, i -> i < QUEUES, i -> i + step)
        .mapToObj(i -> PREFIX + i)
        .toList();
  }

  private static Client keptOpen(Client client) {
    return Client.of(client::work, () -> {});
  }
}
