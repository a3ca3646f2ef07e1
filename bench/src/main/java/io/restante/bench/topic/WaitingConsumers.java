package io.restante.bench.topic;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.topic.RestTopics.Group;
import io.restante.bench.topic.RestTopics.Session;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Measures the time from the start of a publish until a waiting consumer has the event.
 *
 * @param publishing the node that gets the events
 * @param consuming the node on which all consumers wait
 */
record WaitingConsumers(BenchForm form, RestTopics publishing, RestTopics consuming) {
  /** The key of the last event, which alone matches the other groups and ends their consumers. */
  private static final String LAST = "last";

  /** Measures a group that is alone, and one beside other groups that wait. */
  void measure(String name, Figures figures) {
    for (int others : new int[] {0, form.groups() / 10}) {
      Histogram micros = beside(others);
      figures.note(
          "%s with %,d other groups, ms".formatted(name, others),
          "p50 %.1f, p99 %.1f of %,d events"
              .formatted(
                  micros.getValueAtPercentile(50) / 1e3,
                  micros.getValueAtPercentile(99) / 1e3,
                  micros.getTotalCount()));
    }
  }

  private Histogram beside(int count) {
    String topic = publishing.newTopic();
    Group group = publishing.newGroup(topic, "");
    List<Client> others =
        publishing.newGroups(topic, count, ",\"filter\":{\"keys\":[\"" + LAST + "*\"]}").stream()
            .map(this::waiter)
            .toList();
    CompletableFuture<Load> waiting =
        CompletableFuture.supplyAsync(
            () -> Load.untilDone(count, others::get), work -> new Thread(work).start());
    Histogram micros = new Histogram(3);
    Duration time = form.round().multipliedBy(form.rounds());
    try (Session publisher = publishing.open();
        Session consumer = consuming.open()) {
      try {
        Load.repeatFor(time.dividedBy(3), () -> probe(group, publisher, consumer));
        Load.repeatFor(time, () -> micros.recordValue(probe(group, publisher, consumer)));
      } finally {
        publisher.publish(topic, RestTopics.key(LAST));
      }
    }
    waiting.join();
    return micros;
  }

  /** Returns a consumer whose waits have random lengths, so that not all of them end together. */
  private Client waiter(Group group) {
    return consuming.client(
        session -> {
          String wait = ",\"waitSeconds\":" + ThreadLocalRandom.current().nextInt(10, 26);
          return session.receive(group, 1, wait).isEmpty() ? 0 : Client.NOTHING_LEFT;
        });
  }

  /**
   * Returns the microseconds for one event. The publish is delayed, so that the consumer already
   * waits. The delay is random, because nodes look for events of other nodes every 40 ms.
   */
  private static long probe(Group group, Session publisher, Session consumer) {
    Executor later =
        CompletableFuture.delayedExecutor(
            ThreadLocalRandom.current().nextInt(15, 55), TimeUnit.MILLISECONDS);
    CompletableFuture<Long> published =
        CompletableFuture.supplyAsync(
            () -> {
              long start = System.nanoTime();
              publisher.publish(group.topic(), RestTopics.key("probe"));
              return start;
            },
            later);
    List<String> tokens = consumer.receive(group, 1, ",\"waitSeconds\":25");
    long received = System.nanoTime();
    long micros = (received - published.join()) / 1_000;
    consumer.acknowledge(group, tokens);
    return micros;
  }
}
