package io.restante.bench.queue;

import io.restante.bench.Client;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The load of the case {@code many-queues}: the life of single messages, in 10,000 queues. */
public final class ManyQueues {
  private static final int QUEUES = 10_000;
  private static final int CLIENTS = 64;
  private static final String PREFIX = "many-";

  private ManyQueues() {}

  /** Runs rounds of the load on one system. */
  public interface Rounds {
    Load run(Duration time);
  }

  /** Creates the queues in Restante. Each client then uses a random one over REST. */
  public static Rounds of(Servers servers) {
    make(servers);
    RestQueues rest = servers.queues();
    return time ->
        Load.closed(
            CLIENTS, time, i -> QueueClient.life(rest.openAny(PREFIX, QUEUES, System.nanoTime())));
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

  static void make(Servers servers) {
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
