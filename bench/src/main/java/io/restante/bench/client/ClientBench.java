package io.restante.bench.client;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Figures;
import io.restante.bench.JdbcSystem;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;
import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.client.worker.Worker;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.mariadb.jdbc.MariaDbPoolDataSource;

/** Compares a worker with the load driver, and sends to the outbox with plain inserts. */
public final class ClientBench {
  private static final QueueAddress WORKER_QUEUE = QueueAddress.of("worker");
  private static final QueueAddress OUTBOX_QUEUE = QueueAddress.of("outbox");
  private static final String DRIVER_QUEUE = "driver";
  private static final String PAYLOAD = '"' + Texts.random(1_024) + '"';
  private static final int WRITERS = 16;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final BenchForm form;
  private final Servers servers;
  private final RestQueues queues;
  private final JdbcSystem jdbc;
  private final Figures figures;
  private final int messages;
  private final AtomicLong ids = new AtomicLong();

  public ClientBench(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.queues = servers.queues();
    this.jdbc = servers.jdbc();
    this.figures = figures;
    this.messages = form.stored()[0];
  }

  public void run() {
    List.of(WORKER_QUEUE.queue(), OUTBOX_QUEUE.queue(), DRIVER_QUEUE).forEach(queues::make);
    try (MariaDbPoolDataSource database = jdbc.pool();
        RestanteClient client = servers.client()) {
      compareWorker(client);
      try (Connection connection = database.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE TABLE plain_item (id BIGINT AUTO_INCREMENT PRIMARY KEY, item_id VARCHAR(128), item MEDIUMTEXT)");
      }
      compareOutbox(client.outbox(database).start());
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private void compareWorker(RestanteClient client) {
    Load.repeatFor(
        form.warmUp().multipliedBy(3).dividedBy(4),
        () -> {
          handleWithWorker(client);
          handleWithDriver();
        });
    form.alternate(
        () -> figures.add("handle.worker", handleWithWorker(client)),
        () -> figures.add("handle.driver", handleWithDriver()));
    figures.ratio("worker.vsDriver", "handle.worker", "handle.driver");
  }

  private void compareOutbox(Outbox outbox) {
    Load.repeatFor(
        form.warmUp().dividedBy(4),
        () -> {
          send(outbox);
          insert();
        });
    form.alternate(
        () -> figures.add("store.outbox", send(outbox)),
        () -> figures.add("store.insert", insert()));
    figures.ratio("outbox.vsInserts", "store.outbox", "store.insert");
  }

  /** Includes the start of the worker, and its close, which waits for the last acknowledgements. */
  private double handleWithWorker(RestanteClient client) {
    queues.fill(WORKER_QUEUE.queue(), messages);
    AtomicInteger handled = new AtomicInteger();
    CompletableFuture<Void> done = new CompletableFuture<>();
    long began = System.nanoTime();
    Worker worker =
        client
            .worker(WORKER_QUEUE)
            .concurrency(form.connections())
            .handler(
                message -> {
                  if (handled.incrementAndGet() == messages) {
                    done.complete(null);
                  }
                })
            .start();
    done.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    worker.close();
    return messages * 1e9 / (System.nanoTime() - began);
  }

  private double handleWithDriver() {
    queues.fill(DRIVER_QUEUE, messages);
    return Load.untilDone(
            1, i -> QueueClient.consumer(queues.openWithAcks(DRIVER_QUEUE), form.connections()))
        .perSecond();
  }

  private double send(Outbox outbox) {
    double perSecond =
        write(
            connection ->
                () -> {
                  outbox.send(connection, OutgoingMessage.of(OUTBOX_QUEUE, newId(), PAYLOAD));
                  connection.commit();
                  return 1;
                });
    awaitEmptyOutbox();
    return perSecond;
  }

  private double insert() {
    return write(
        connection ->
            () -> {
              try (PreparedStatement insert =
                  connection.prepareStatement(
                      "INSERT INTO plain_item (item_id, item) VALUES (?, ?)")) {
                insert.setString(1, newId());
                insert.setString(2, PAYLOAD);
                insert.executeUpdate();
              }
              connection.commit();
              return 1;
            });
  }

  private double write(JdbcSystem.Preparation transaction) {
    return Load.closed(WRITERS, form.round(), i -> jdbc.client(transaction)).perSecond();
  }

  /** Keeps the transfer of one round from slowing the next. */
  private void awaitEmptyOutbox() {
    Load.closed(
        1,
        PATIENCE,
        i ->
            jdbc.client(
                connection ->
                    () -> {
                      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                      try (Statement query = connection.createStatement();
                          ResultSet rows =
                              query.executeQuery("SELECT 1 FROM restante_outbox LIMIT 1")) {
                        return rows.next() ? 0 : Client.NOTHING_LEFT;
                      }
                    }));
  }

  private String newId() {
    return "m" + ids.incrementAndGet();
  }
}
