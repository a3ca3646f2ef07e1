package io.restante.client.worker;

import io.restante.client.json.JsonObject;
import io.restante.client.monitor.HandlerOutcome;
import java.util.List;
import java.util.Map;

/**
 * Runs a batch handler under the leases of its messages. They share one interrupt, so the loss of
 * one lease interrupts the handler.
 */
record BatchRun<T>(WorkerContext context, WorkerBuilder.Settings<T> settings, Leases leases) {

  void run(Map<Lease, JsonObject> deliveries) {
    List<Lease> held = List.copyOf(deliveries.keySet());
    try {
      held.get(0).handler().run(() -> handle(held, deliveries));
    } finally {
      // If a lease was lost, the handler has not run for the others, or not to its end.
      held.forEach(lease -> leases.decide(lease, HandlerOutcome.RELEASED, null));
      leases.handlerEnded();
    }
  }

  private void handle(List<Lease> held, Map<Lease, JsonObject> deliveries) {
    Batch<Lease> all = Batch.of(held);
    Throwable ofAll = null;
    try {
      Batch<T> messages =
          all.map(lease -> settings.source().message().apply(deliveries.get(lease), lease::isHeld));
      if (!messages.isEmpty()) {
        settings.batches().handle(messages);
      }
    } catch (Throwable thrown) {
      ofAll = thrown;
    }
    if (held.get(0).handler().isCancelled()) {
      // An interrupted handler may return with its work undone, so its result does not count.
      return;
    }
    Failures failures = new Failures(context, settings, leases);
    for (int i = 0; i < held.size(); i++) {
      Lease lease = held.get(i);
      Throwable failure = all.failureAt(i).orElse(ofAll);
      if (failure != null) {
        failures.settle(lease, deliveries.get(lease), failure);
      } else if (lease.isHeld()) {
        leases.decide(lease, HandlerOutcome.ACKNOWLEDGED, null);
      }
    }
  }
}
