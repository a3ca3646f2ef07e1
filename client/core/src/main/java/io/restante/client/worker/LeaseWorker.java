package io.restante.client.worker;

import io.restante.client.concurrent.Deadline;
import io.restante.client.concurrent.HandlerThreads;
import io.restante.client.concurrent.Loop;
import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.request.DeliveryRoutes;
import io.restante.client.request.ItemResult;
import io.restante.queue.MessageState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The worker of a queue or a consumer group. Beside its handlers it has three threads, each with
 * one request at a time:
 *
 * <ul>
 *   <li>One receives messages for free handlers, and carries acknowledgements: {@link Receiver}.
 *   <li>One sends the other settlements.
 *   <li>One renews each lease until it is settled: {@link LeaseRenewer}.
 * </ul>
 */
final class LeaseWorker<T> extends Worker {
  private final WorkerBuilder.Settings<T> settings;
  private final Leases leases;
  private final Receiver receiver;
  private final HandlerThreads handlers;
  private final Loop settling;
  private final Loop renewing;

  LeaseWorker(WorkerContext context, WorkerBuilder.Settings<T> settings) {
    super(context);
    this.settings = settings;
    this.leases = new Leases(context, settings.concurrency(), settings.leaseDuration());
    this.receiver = new Receiver(context.transport(), settings, leases);
    this.handlers =
        new HandlerThreads(
            settings.executor(), context.threadName("handler"), settings.concurrency());
    this.settling = new Loop(context.threadName("settle"));
    this.renewing = new Loop(context.threadName("renew"));
  }

  @Override
  void startThreads() {
    renewing.start(new LeaseRenewer(context, settings, leases)::check);
    settling.start(this::settle);
    polling.start(this::poll, this::releaseUnanswered);
  }

  @Override
  void awaitHandlers(Deadline deadline) throws InterruptedException {
    leases.awaitIdleHandlers(deadline);
  }

  @Override
  void finish(Deadline deadline) throws InterruptedException {
    try {
      leases.all().forEach(lease -> leases.overrule(lease, HandlerOutcome.RELEASED, null));
      polling.awaitEnd(deadline);
      leases.awaitSettled(deadline);
    } finally {
      settling.stop();
      renewing.stop();
      handlers.shutdown();
    }
  }

  /**
   * Lets the handlers begin before the next receive. Otherwise fast ones would still count as busy,
   * and each request would be half full.
   */
  private void poll() throws InterruptedException {
    dispatch(receiver.receive(pollWait()));
    handlers.awaitStarted();
  }

  /**
   * Registers all leases first, so that they are renewed while an executor blocks. Releases those
   * that get no handler.
   */
  private void dispatch(List<Receiver.Leased> deliveries) {
    Map<Lease, JsonObject> waiting = new LinkedHashMap<>();
    for (Receiver.Leased leased : deliveries) {
      Lease lease = new Lease(leased.token(), leased.end(), settings.handlerTimeout());
      leases.add(lease);
      waiting.put(lease, leased.delivery());
    }
    try {
      for (Lease lease : List.copyOf(waiting.keySet())) {
        if (!polling.isStopped() && lease.isHeld()) {
          JsonObject delivery = waiting.get(lease);
          handlers.execute(
              polling, () -> new HandlerRun<>(context, settings, leases, lease).run(delivery));
          waiting.remove(lease);
        }
      }
    } finally {
      waiting.keySet().forEach(this::releaseUnhandled);
    }
  }

  private void releaseUnhandled(Lease lease) {
    leases.acksWaitForReceive(false);
    leases.decide(lease, HandlerOutcome.RELEASED, null);
    leases.handlerEnded();
  }

  private void releaseUnanswered() {
    leases.acksWaitForReceive(false);
    dispatch(receiver.recoverUnanswered());
  }

  /** Needs no key, because a token settles only once. */
  private void settle() throws InterruptedException {
    List<Leases.Decision> batch = leases.awaitDecisions();
    Request request =
        settings
            .source()
            .routes()
            .settle(batch.get(0).settlement(), batch.stream().map(Leases.Decision::item).toList());
    List<ItemResult<MessageState>> results;
    try {
      results = context.transport().send(request.withoutKey(), DeliveryRoutes::settled);
    } catch (RuntimeException failure) {
      leases.repeat(batch);
      throw failure;
    }
    Optional<RestanteClientException> retryable = leases.answered(batch, results);
    if (retryable.isPresent()) {
      throw retryable.get();
    }
  }
}
