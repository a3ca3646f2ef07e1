package io.restante.bench.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.bench.Client;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import io.restante.bench.queue.RestQueues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * The consumers of a backend's queue, in which each envelope must cause exactly one message. An
 * envelope counts when the acknowledgement of its message has returned.
 */
final class QueueConsumers {
  private static final int CLIENTS = 4;
  private static final byte[] RECEIVE = Texts.ascii("{\"maxMessages\":100,\"waitSeconds\":1}");

  /** The largest backlog. Without a limit, the end of a round could take longer than its load. */
  private static final int WINDOW = 4_096;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final RestQueues queues;
  private final String queue;
  private final Function<JsonNode, String> envelopeId;
  private final Semaphore window = new Semaphore(WINDOW);
  private final Map<String, Long> expectedSince = new ConcurrentHashMap<>();
  private final Histogram micros = new ConcurrentHistogram(3);
  private final AtomicLong firstSubmit = new AtomicLong();
  private final AtomicLong lastConsumed = new AtomicLong();
  private Backlog backlog = new Backlog(0, 0);

  /** The envelopes whose messages were not yet consumed when the senders stopped. */
  record Backlog(int envelopes, double oldestMillis) {}

  /**
   * @param consumed the rate up to the last consumed message, and the times from submits to these
   */
  record Round(Load consumed, Backlog backlog) {}

  /**
   * @param envelopeId returns the id of the envelope that has caused a delivery
   */
  QueueConsumers(RestQueues queues, String queue, Function<JsonNode, String> envelopeId) {
    this.queues = queues;
    this.queue = queue;
    this.envelopeId = envelopeId;
  }

  /** Waits for room in the window, and expects a message for the next envelope. Returns its id. */
  String expect(String id) {
    try {
      if (!window.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException("No message of " + queue + " was consumed in " + TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
    expectedSince.put(id, System.nanoTime());
    return id;
  }

  /** Measures the backlog at the end of a load, and returns that load. */
  Load sendersStopped(Load submits) {
    long now = System.nanoTime();
    long oldest = expectedSince.values().stream().mapToLong(since -> now - since).max().orElse(0);
    backlog = new Backlog(expectedSince.size(), oldest / 1e6);
    return submits;
  }

  /** Runs senders, while the consumers receive. Ends when each expected message is consumed. */
  Round round(Runnable senders) {
    micros.reset();
    firstSubmit.set(Long.MAX_VALUE);
    lastConsumed.set(Long.MIN_VALUE);
    AtomicBoolean running = new AtomicBoolean(true);
    CompletableFuture<Load> consumers =
        CompletableFuture.supplyAsync(
            () -> Load.untilDone(CLIENTS, _ -> consumer(running)),
            task -> new Thread(task, "consumers").start());
    try {
      senders.run();
      Await.until("all messages are consumed", () -> expectedSince.isEmpty() || consumers.isDone());
    } finally {
      running.set(false);
      // The failure of a consumer is the cause if the senders have waited in vain.
      consumers.join();
    }
    long messages = consumers.join().messages();
    queues.awaitEmpty(queue);
    double seconds = (lastConsumed.get() - firstSubmit.get()) / 1e9;
    return new Round(new Load(messages / seconds, messages, micros.copy()), backlog);
  }

  /** A consumer that fails stops the others, so that the round does not wait for its page. */
  private Client consumer(AtomicBoolean running) {
    HttpConnection connection = queues.connect().withRetries();
    Runnable close =
        () -> {
          running.set(false);
          connection.close();
        };
    return Client.whileTrue(running::get, Client.of(() -> consumePage(connection), close));
  }

  private int consumePage(HttpConnection connection) {
    connection.expect(200, "POST", queues.path(queue) + "/receive", "application/json", RECEIVE);
    JsonNode deliveries = RestSystem.parse(connection.body()).path("deliveries");
    List<String> tokens = new ArrayList<>();
    deliveries.forEach(delivery -> tokens.add(delivery.required("token").asText()));
    if (!tokens.isEmpty()) {
      queues.open(connection, queue).acknowledge(tokens);
      deliveries.forEach(delivery -> consumed(envelopeId.apply(delivery)));
    }
    return tokens.size();
  }

  private void consumed(String id) {
    Long since = expectedSince.remove(id);
    if (since == null) {
      throw new IllegalStateException("The envelope " + id + " has caused a second message.");
    }
    window.release();
    long now = System.nanoTime();
    micros.recordValue((now - since) / 1_000);
    firstSubmit.accumulateAndGet(since, Math::min);
    lastConsumed.accumulateAndGet(now, Math::max);
  }
}
