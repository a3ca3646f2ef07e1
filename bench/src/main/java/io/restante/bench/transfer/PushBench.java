package io.restante.bench.transfer;

import io.restante.bench.BenchForm;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import io.restante.bench.WarmUp;
import io.restante.bench.WebhookReceiver;
import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;

/** Compares a push with as many consumers as it has calls. Both empty a queue. */
public final class PushBench {
  private static final String QUEUE = "backlog";
  private static final int DEFAULT_CONCURRENCY = 8;

  private final BenchForm form;
  private final Servers servers;
  private final Figures figures;
  private final RestQueues queues;
  private final int messages;

  public PushBench(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.figures = figures;
    this.queues = servers.queues();
    this.messages = form.stored()[0];
  }

  public void run() {
    queues.make(QUEUE);
    try (WebhookReceiver endpoint = new WebhookReceiver()) {
      new WarmUp(figures, form.warmUp())
          .rounds(
              form.warmUp(),
              dropped -> {
                push(endpoint, form.connections(), dropped);
                receive(form.connections(), dropped);
              });
      for (int calls : new int[] {DEFAULT_CONCURRENCY, form.connections()}) {
        form.alternate(() -> push(endpoint, calls, figures), () -> receive(calls, figures));
        figures.ratio(
            "push" + calls + ".vsReceive",
            "push" + calls + ".restante",
            "receive" + calls + ".restante");
      }
    }
  }

  private void push(WebhookReceiver endpoint, int concurrency, Figures into) {
    byte[] settings =
        Texts.ascii("{\"url\":\"%s\",\"concurrency\":%d}".formatted(endpoint.url(), concurrency));
    queues.fill(QUEUE, messages);
    long before = endpoint.calls();
    new Costs(servers, into)
        .measure(
            "push" + concurrency,
            () -> Backlog.emptyWith("push", settings, queues, QUEUE, messages));
    long calls = endpoint.calls() - before;
    if (calls != messages) {
      throw new IllegalStateException(messages + " messages led to " + calls + " calls.");
    }
  }

  private void receive(int consumers, Figures into) {
    queues.fill(QUEUE, messages);
    new Costs(servers, into)
        .measure(
            "receive" + consumers,
            () -> Load.untilDone(consumers, i -> QueueClient.consumer(queues.open(QUEUE), 1)));
  }
}
