package io.restante.bench.atomic;

import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import io.restante.bench.queue.QueueClient;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Measures the latency of the consumers of a queue. At the same time, workers complete deliveries
 * of this queue with atomic commands that submit an envelope to a mailbox.
 */
final class LockedMailbox {

  private static final Duration TIME = Duration.ofSeconds(5);
  private static final String QUEUE = "shared";
  private static final String MAILBOX = "held-0";
  private static final int CONSUMERS = 48;
  private static final int CONSUMER_RATE = 400;
  private static final int WORKERS = 16;
  private static final int WORKER_RATE = 40;

  private final Servers servers;
  private final RestSystem mailboxes;

  LockedMailbox(Servers servers) {
    this.servers = servers;
    this.mailboxes = servers.rest();
    mailboxes.makeMailboxes("held-", 1);
    servers.queues().make(QUEUE);
  }

  /**
   * Measures for five seconds. If {@code locked}, a transaction holds the mailbox for this time.
   */
  void measure(boolean locked, Figures figures) {
    String name = locked ? "mailbox.locked" : "mailbox.free";
    servers.queues().fill(QUEUE, (CONSUMER_RATE + WORKER_RATE) * (int) TIME.toSeconds());
    try (Connection connection = servers.jdbc().connect();
        Statement statement = connection.createStatement()) {
      if (locked) {
        statement.execute("SELECT * FROM mailbox WHERE name = '" + MAILBOX + "' FOR UPDATE");
      }
      CompletableFuture<Load> workers = CompletableFuture.supplyAsync(this::workers);
      Load consumers =
          Load.paced(
              CONSUMERS,
              TIME,
              CONSUMER_RATE,
              i -> QueueClient.consumer(servers.queues().open(QUEUE), 1));
      connection.rollback();
      figures.addMillis(name + ".receiveAck", consumers);
      figures.addMillis(name + ".command", workers.join());
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private Load workers() {
    return Load.paced(
        WORKERS, TIME, WORKER_RATE, i -> servers.commands().commandWorker(QUEUE, this::envelopes));
  }

  private String envelopes() {
    return "\"envelopes\":[" + mailboxes.envelope(MAILBOX) + "]";
  }
}
