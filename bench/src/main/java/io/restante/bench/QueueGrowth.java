package io.restante.bench;

import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;
import java.nio.file.Path;

/**
 * Measures the cost of a message's life as the work grows: with more queues, more stored messages
 * and more connections. Each number of queues has its own servers.
 *
 * <p>{@code bench.queues}, {@code bench.stored} and {@code bench.connections} change the sizes.
 */
final class QueueGrowth {
  private static final String QUEUE = "queue-";

  private final BenchForm form;
  private final Figures figures;
  private final int[] connections =
      BenchForm.numbers("bench.connections").orElse(new int[] {1, 16, 64});

  QueueGrowth(BenchForm form, Figures figures) {
    this.form = form;
    this.figures = figures;
  }

  void run(Path directory) {
    for (int queues : BenchForm.numbers("bench.queues").orElse(new int[] {1, 10_000})) {
      try (Servers servers = new Servers(directory)) {
        servers.queues().make(QUEUE, queues);
        new WarmUp(figures)
            .load(
                "growth.queues" + queues,
                form.warmUp(),
                () -> load(servers.queues(), queues, form.connections(), form));
        grow(servers, queues);
        servers.delete();
      }
    }
  }

  private void grow(Servers servers, int queues) {
    StoredMessages messages = new StoredMessages(servers.jdbc());
    int before = 0;
    for (int stored : form.stored()) {
      messages.add((stored - before) / queues);
      before = stored;
      // After the messages were stored, MariaDB reads other pages than before.
      load(servers.queues(), queues, form.connections(), form);
      for (int round = 0; round < form.rounds(); round++) {
        for (int clients : connections) {
          measure(servers, queues, stored, clients);
        }
      }
    }
  }

  private void measure(Servers servers, int queues, int stored, int clients) {
    Servers.Cpu start = servers.cpu();
    Load load = load(servers.queues(), queues, clients, form);
    double micros = servers.cpu().since(start).database().toNanos() / 1e3 / load.messages();
    String figure = "growth.queues%d.stored%d.connections%d".formatted(queues, stored, clients);
    figures.add(figure + ".perSecond", load.perSecond());
    figures.add(figure + ".cpuMicrosDatabase", micros);
    System.out.printf(
        "[bench] %s: %,.0f lives/s, MariaDB %,.0f µs for each%n", figure, load.perSecond(), micros);
  }

  private static Load load(RestQueues rest, int queues, int clients, BenchForm form) {
    return Load.closed(
        clients, form.round(), i -> QueueClient.life(rest.openAny(QUEUE, queues, i)));
  }
}
