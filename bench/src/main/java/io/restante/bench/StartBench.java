package io.restante.bench;

import io.restante.bench.queue.QueueClient;
import java.nio.file.Path;
import java.time.Duration;

/** The speed of a node in the first minute of load, and its memory. Each round is a new start. */
record StartBench(BenchForm form, Figures figures) {
  private static final String QUEUE = "life";
  private static final Duration WINDOW = Duration.ofSeconds(20);
  private static final int WINDOWS = 3;
  private static final int STEADY_ROUNDS = 3;

  void run(Path directory) {
    for (int round = 0; round < form.rounds(); round++) {
      try (Servers servers = new Servers(directory)) {
        measure(servers);
      }
    }
    figures.ratio("seconds40To60VsSteady", name(WINDOWS - 1), "steady");
  }

  private void measure(Servers servers) {
    servers.queues().make(QUEUE);
    servers.residentMebibytes().ifPresent(size -> figures.add("mebibytes.idle", size));
    for (int window = 0; window < WINDOWS; window++) {
      figures.add(name(window), lives(servers, WINDOW).perSecond());
    }
    new WarmUp(figures)
        .load(
            "steady",
            form.warmUp().minus(WINDOW.multipliedBy(WINDOWS)),
            () -> lives(servers, form.round()));
    figures.add("steady", lives(servers, form.round().multipliedBy(STEADY_ROUNDS)).perSecond());
    servers.residentMebibytes().ifPresent(size -> figures.add("mebibytes.underLoad", size));
  }

  private Load lives(Servers servers, Duration time) {
    return Load.closed(
        form.connections(), time, i -> QueueClient.life(servers.queues().openWithAcks(QUEUE)));
  }

  private static String name(int window) {
    return "seconds%dTo%d"
        .formatted(window * WINDOW.toSeconds(), (window + 1) * WINDOW.toSeconds());
  }
}
