package io.restante.bench.transfer;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import io.restante.bench.WarmUp;
import io.restante.bench.queue.RestQueues;
import java.util.List;

/** Measures the throughput and the delay of a forward between two domains. */
public final class TransferBench {

  private static final String TARGET_DOMAIN = "target";
  private static final String PLAIN = "plain";
  private static final String BACKLOG = "backlog";
  private static final String SINGLE = "single";
  private static final int PAGE = 100;
  private static final int SINGLES_PER_SECOND = 10;

  private final BenchForm form;
  private final Figures figures;
  private final Costs costs;
  private final RestQueues sources;
  private final RestQueues targets;
  private final int messages;

  public TransferBench(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.figures = figures;
    this.costs = new Costs(servers, figures);
    this.sources = servers.queues();
    this.targets = sources.inNewDomain(TARGET_DOMAIN);
    this.messages = form.stored()[0];
  }

  /** Runs both cases. The delay is last, because it depends most on the JIT compiler. */
  public void run() {
    List.of(PLAIN, BACKLOG, SINGLE).forEach(sources::make);
    List.of(BACKLOG, SINGLE).forEach(targets::make);
    putForward(SINGLE);
    new WarmUp(figures)
        .rounds(
            form.warmUp(),
            dropped -> {
              sources.fill(BACKLOG, messages);
              dropped.add("forward", forwardBacklog().perSecond());
              consume(targets, BACKLOG);
              Load.times(1, PAGE, i -> singleSender());
            });
    form.alternate(
        () -> {
          sources.fill(BACKLOG, messages);
          costs.measure("forward", this::forwardBacklog);
        },
        () -> {
          sources.fill(PLAIN, messages);
          costs.measure("receive", () -> consume(sources, PLAIN));
        });
    figures.ratio("forward.vsReceive", "forward.restante", "receive.restante");
    requireForwarded((long) messages * form.rounds());
    figures.addMillis(
        "delay",
        Load.paced(
            1, form.round().multipliedBy(form.rounds()), SINGLES_PER_SECOND, i -> singleSender()));
  }

  private Load forwardBacklog() {
    return Backlog.emptyWith("forward", target(BACKLOG), sources, BACKLOG, messages);
  }

  private void requireForwarded(long expected) {
    try (RestQueues.Session target = targets.open(targets.connect(), BACKLOG)) {
      if (target.stored() != expected) {
        throw new IllegalStateException(
            "The target has " + target.stored() + " messages instead of " + expected + ".");
      }
    }
  }

  private Load consume(RestQueues queues, String queue) {
    return Load.times(
        form.connections(),
        messages / PAGE,
        i -> {
          RestQueues.Session session = queues.open(queues.connect(), queue);
          return Client.of(() -> session.receiveAndAck(PAGE), session::close);
        });
  }

  /**
   * Returns a client that sends a message and leases it at the target, for longer than the
   * benchmark takes.
   */
  private Client singleSender() {
    HttpConnection connection = sources.connect();
    RestQueues.Session source = sources.open(connection, SINGLE);
    RestQueues.Session target = targets.open(connection, SINGLE);
    return Client.of(
        () -> {
          source.enqueue();
          if (target.take(1, ",\"waitSeconds\":20,\"leaseSeconds\":43200").isEmpty()) {
            throw new IllegalStateException("A message was not forwarded.");
          }
          return 1;
        },
        connection::close);
  }

  private void putForward(String queue) {
    try (HttpConnection connection = sources.connect()) {
      connection.expect(
          201, "PUT", sources.path(queue) + "/forward", "application/json", target(queue));
    }
  }

  private static byte[] target(String queue) {
    return Texts.ascii("{\"domain\":\"%s\",\"queue\":\"%s\"}".formatted(TARGET_DOMAIN, queue));
  }
}
