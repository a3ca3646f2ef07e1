package io.restante.client.worker;

import io.restante.client.concurrent.Deadline;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.request.DeliveryRoutes;
import io.restante.client.request.ItemResult;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.Settlement;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;

/**
 * Renews the leases of a worker, and interrupts handlers that are too slow or have lost their
 * lease. It waits only for its own requests.
 */
final class LeaseRenewer {
  private static final System.Logger LOG = System.getLogger(Worker.class.getName());

  /** A receive may shorten the default length at any time, down to a second. */
  private static final long LONGEST_PAUSE_MILLIS = 250;

  private final WorkerContext context;
  private final DeliveryRoutes routes;
  private final Leases leases;

  LeaseRenewer(WorkerContext context, WorkerBuilder.Settings<?> settings, Leases leases) {
    this.context = context;
    this.routes = settings.source().routes();
    this.leases = leases;
  }

  /** Checks all leases after a pause, which is short enough for 20 attempts to renew. */
  void check() throws InterruptedException {
    Thread.sleep(Math.min(leases.length().toMillis() / 30, LONGEST_PAUSE_MILLIS));
    Duration duration = leases.length();
    Duration third = duration.dividedBy(3);
    for (Lease lease : leases.all()) {
      if (lease.endsWithin(Duration.ZERO)) {
        leases.lose(lease);
      } else if (lease.isTooSlow()) {
        leases.overrule(lease, HandlerOutcome.FAILED, "TOO_SLOW");
      }
    }
    List<Lease> all = leases.all();
    if (all.stream().anyMatch(lease -> lease.endsWithin(duration.minus(third)))) {
      renewAll(all);
    }
  }

  /** Does not pass a failure to the loop, whose growing delay could outlast the leases. */
  private void renewAll(List<Lease> all) {
    try {
      for (int from = 0; from < all.size(); from += Leases.BATCH) {
        renew(all.subList(from, Math.min(from + Leases.BATCH, all.size())));
      }
    } catch (RestanteClientException failure) {
      LOG.log(
          Level.DEBUG,
          "The renewal for {0} is repeated after {1}.",
          context.resource(),
          failure.codeName());
    }
  }

  /** The answer has no time, so the new leases count from the request. */
  private void renew(List<Lease> batch) {
    Duration duration = leases.length();
    Deadline end = Deadline.in(duration);
    List<DeliverySettlement> items =
        batch.stream().map(lease -> new DeliverySettlement(lease.token(), duration, null)).toList();
    Request request =
        routes.settle(Settlement.RENEW, items).withoutKey().timeout(duration.dividedBy(2));

    List<ItemResult<MessageState>> results =
        context.transport().send(request, DeliveryRoutes::settled);
    for (int i = 0; i < batch.size(); i++) {
      Lease lease = batch.get(i);
      RestanteClientException failure = results.get(i).failure();
      if (failure == null) {
        lease.renewed(end);
      } else if (failure instanceof RequestRejectedException && lease.isHandling()) {
        leases.lose(lease);
      }
    }
  }
}
