package io.restante.bench.client;

import io.restante.bench.BenchForm;
import io.restante.bench.Figures;
import io.restante.bench.JdbcSystem;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import io.restante.bench.WarmUp;
import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;
import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxBuilder;
import io.restante.client.outbox.OutboxState;
import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerBuilder;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.mariadb.jdbc.MariaDbPoolDataSource;

/** Compares a worker with the load driver, and sends to the outbox with plain inserts. */
public final class ClientBench {
  private static final QueueAddress WORKER_QUEUE = QueueAddress.of("worker");
  private static final QueueAddress OUTBOX_QUEUE = QueueAddress.of("outbox");
  private static final String DRIVER_QUEUE = "driver";
  private static final String PAYLOAD = '"' + Texts.random(1_024) + '"';
  private static final int WRITERS = 16;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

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
      compareOutbox(client.outbox(database));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private void compareWorker(RestanteClient client) {
    measure(
        form.warmUp().multipliedBy(3).dividedBy(4),
        List.of(
            into ->
                into.add(
                    "handle.worker",
                    handleWithWorker(
                        done ->
                            client
                                .worker(WORKER_QUEUE)
                                .concurrency(form.connections())
                                .handler(message -> done.accept(1)))),
            into ->
                into.add(
                    "handle.single",
                    handleWithWorker(
                        done -> client.worker(WORKER_QUEUE).handler(message -> done.accept(1)))),
            into ->
                into.add(
                    "handle.batches",
                    handleWithWorker(
                        done ->
                            client
                                .worker(WORKER_QUEUE)
                                .batchHandler(100, batch -> done.accept(batch.size())))),
            into -> into.add("handle.driver", handleWithDriver(() -> "")),
            into -> into.add("handle.driverWithIds", handleWithDriver(ClientBench::requestId))));
    figures.ratio("batches.vsSingle", "handle.batches", "handle.single");
    figures.ratio("worker.vsDriver", "handle.worker", "handle.driver");
    figures.ratio("worker.vsDriverWithIds", "handle.worker", "handle.driverWithIds");
  }

  private void compareOutbox(OutboxBuilder outboxes) {
    measure(
        form.warmUp().dividedBy(4),
        List.of(
            into -> sendDuringTransfer(outboxes, into),
            into -> sendThenTransfer(outboxes, into),
            into -> into.add("store.insert", insert().perSecond())));
    figures.ratio("outbox.vsInserts", "store.outbox", "store.insert");
    figures.ratio("outboxWithoutTransfer.vsInserts", "store.outboxWithoutTransfer", "store.insert");
  }

  private void measure(Duration warmUp, List<Consumer<Figures>> sides) {
    new WarmUp(figures).rounds(warmUp, dropped -> sides.forEach(side -> side.accept(dropped)));
    form.alternate(
        sides.stream().<Runnable>map(side -> () -> side.accept(figures)).toArray(Runnable[]::new));
  }

  /** Includes the start of the worker, and its close, which waits for the last acknowledgements. */
  private double handleWithWorker(Function<IntConsumer, WorkerBuilder<?>> counting) {
    queues.fill(WORKER_QUEUE.queue(), messages);
    AtomicInteger handled = new AtomicInteger();
    CompletableFuture<Void> done = new CompletableFuture<>();
    long began = System.nanoTime();
    Worker worker =
        counting
            .apply(
                count -> {
                  if (handled.addAndGet(count) == messages) {
                    done.complete(null);
                  }
                })
            .start();
    done.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    worker.close();
    return messages * 1e9 / (System.nanoTime() - began);
  }

  private double handleWithDriver(Supplier<String> terms) {
    queues.fill(DRIVER_QUEUE, messages);
    return Load.untilDone(
            1,
            i -> QueueClient.consumer(queues.openWithAcks(DRIVER_QUEUE, terms), form.connections()))
        .perSecond();
  }

  private static String requestId() {
    return ",\"requestId\":\"" + UUID.randomUUID() + '"';
  }

  private void sendDuringTransfer(OutboxBuilder outboxes, Figures into) {
    try (Outbox outbox = outboxes.start()) {
      into.add("store.outbox", send(outbox).perSecond());
      awaitEmpty(outbox);
    }
  }

  /** A closed outbox transfers nothing, but still stores in the transactions of the application. */
  private void sendThenTransfer(OutboxBuilder outboxes, Figures into) {
    Outbox closed = outboxes.start();
    closed.close();
    Load stored = send(closed);
    into.add("store.outboxWithoutTransfer", stored.perSecond());
    try (Outbox outbox = outboxes.start()) {
      long began = System.nanoTime();
      awaitEmpty(outbox);
      into.add("transfer.outbox", stored.messages() * 1e9 / (System.nanoTime() - began));
    }
  }

  private Load send(Outbox outbox) {
    return write(
        connection ->
            () -> {
              outbox.send(connection, OutgoingMessage.of(OUTBOX_QUEUE, newId(), PAYLOAD));
              connection.commit();
              return 1;
            });
  }

  private Load insert() {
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

  private Load write(JdbcSystem.Preparation transaction) {
    return Load.closed(WRITERS, form.round(), i -> jdbc.client(transaction));
  }

  /** Keeps the transfer of one round from slowing the next. */
  private static void awaitEmpty(Outbox outbox) {
    long began = System.nanoTime();
    while (!outbox.list(OutboxState.PENDING, 0, 1).isEmpty()) {
      if (System.nanoTime() - began > TIMEOUT.toNanos()) {
        throw new IllegalStateException("The outbox has not transferred its messages.");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
    if (outbox.count(OutboxState.REJECTED) > 0) {
      throw new IllegalStateException("The server has rejected messages of the outbox.");
    }
  }

  private String newId() {
    return "m" + ids.incrementAndGet();
  }
}
