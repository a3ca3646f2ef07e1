package io.restante.bench.queue;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import io.restante.bench.WarmUp;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** Compares lives of messages with priorities, keys and limits with those of plain messages. */
public final class SubqueueBench {
  private static final String PLAIN = "plain";
  private static final String KEYED = "keyed";
  private static final String SHARED = "shared";
  private static final String SENT = "sent";
  private static final String REPLACED = "replaced";
  private static final int REPLACE_KEYS = 1_000;
  private static final int BACKLOG = 100_000;
  private static final int BATCH = QueueSystem.BATCH;
  private static final int SMALL_MESSAGES = 1_000;
  private static final int KEYS = 100;
  private static final int PRIORITIES = 3;

  private final BenchForm form;
  private final Servers servers;
  private final RestQueues queues;
  private final Figures figures;

  public SubqueueBench(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.queues = servers.queues();
    this.figures = figures;
  }

  public void run() {
    List<String> cases = form.select(List.of("backlog", "life", "replace"));
    if (cases.contains("backlog") || cases.contains("life")) {
      lives(cases);
    }
    if (cases.contains("replace")) {
      replace();
    }
  }

  private void lives(List<String> cases) {
    queues.make(PLAIN);
    queues.make(KEYED);
    try (HttpConnection connection = queues.connect()) {
      connection.expect(
          200,
          "PUT",
          queues.path(KEYED),
          "application/json",
          Texts.ascii("{\"maxInFlightPerKey\":1000,\"maxLeasesPerSecond\":10000}"));
    }
    new WarmUp(figures, form.warmUp())
        .rounds(
            form.warmUp(),
            dropped -> {
              dropped.add(PLAIN, plain().perSecond());
              dropped.add(KEYED, keyed().perSecond());
            });

    if (cases.contains("backlog")) {
      behindBacklog();
    }
    if (cases.contains("life")) {
      compare("life");
      if (!form.snapshot().isZero()) {
        withSnapshot();
      }
    }
  }

  /** Compares sends of which nearly each replaces a stored message with plain sends. */
  private void replace() {
    queues.make(SENT);
    queues.make(REPLACED);
    Supplier<Load> plain = () -> sends(SENT, () -> "");
    Supplier<Load> replacing =
        () ->
            sends(
                REPLACED,
                () ->
                    ",\"replaceKey\":\"k"
                        + ThreadLocalRandom.current().nextInt(REPLACE_KEYS)
                        + "\"");
    new WarmUp(figures, form.warmUp())
        .rounds(
            form.warmUp(),
            dropped -> {
              dropped.add(SENT, plain.get().perSecond());
              dropped.add(REPLACED, replacing.get().perSecond());
            });
    Costs costs = new Costs(servers, figures);
    form.alternate(
        () -> costs.measure("replace.plain", plain),
        () -> costs.measure("replace.keyed", replacing));
    figures.ratio("replace.vsPlain", "replace.keyed.restante", "replace.plain.restante");
  }

  private Load sends(String queue, Supplier<String> fields) {
    return Load.closed(
        form.connections(),
        form.round(),
        i -> QueueClient.enqueuer(queues.openWith(queue, fields)));
  }

  /** Measures how long the messages of one key take while another key has a backlog. */
  private void behindBacklog() {
    queues.make(SHARED);
    Load.times(4, BACKLOG / BATCH, i -> queues.batchEnqueuer(SHARED, fairnessKey("large")));
    Load small = Load.times(1, SMALL_MESSAGES, i -> smallTenant());
    figures.addMillis("backlog", small);
    figures.add("backlog.maxMillis", small.micros().getMaxValue() / 1e3);
  }

  /** Returns a client that sends a message, and consumes single ones until it has finished it. */
  private Client smallTenant() {
    RestQueues.Session session = queues.openWith(SHARED, () -> fairnessKey("small"));
    return Client.of(
        () -> {
          session.enqueue();
          boolean isOwn = false;
          while (!isOwn) {
            List<String> tokens = session.take(1, "");
            isOwn = session.receivedKeys().get(0).equals("small");
            session.acknowledge(tokens);
          }
          return 1;
        },
        session::close);
  }

  private void withSnapshot() {
    try (Connection connection = servers.jdbc().connect();
        Statement statement = connection.createStatement()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      statement.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
      Load.repeatFor(form.snapshot(), this::keyed);
      compare("snapshot");
      // Fails if the connection, and with it the snapshot, has ended early.
      connection.commit();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    figures.ratio("snapshot.vsBefore", "snapshot.keyed.restante", "life.keyed.restante");
  }

  private void compare(String name) {
    Costs costs = new Costs(servers, figures);
    form.alternate(
        () -> costs.measure(name + ".plain", this::plain),
        () -> costs.measure(name + ".keyed", this::keyed));
    figures.ratio(name + ".vsPlain", name + ".keyed.restante", name + ".plain.restante");
  }

  private Load plain() {
    return Load.closed(form.connections(), form.round(), i -> QueueClient.life(queues.open(PLAIN)));
  }

  private Load keyed() {
    return Load.closed(
        form.connections(),
        form.round(),
        i -> QueueClient.life(queues.openWith(KEYED, SubqueueBench::fields)));
  }

  private static String fields() {
    Random random = ThreadLocalRandom.current();
    return fairnessKey("k" + random.nextInt(KEYS))
        + ",\"priority\":"
        + (3 + random.nextInt(PRIORITIES));
  }

  private static String fairnessKey(String key) {
    return ",\"fairnessKey\":\"" + key + "\"";
  }
}
