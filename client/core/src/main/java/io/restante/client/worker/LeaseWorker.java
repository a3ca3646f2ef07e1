package io.restante.client.worker;

import io.restante.client.concurrent.Cancellation;
import io.restante.client.concurrent.Deadline;
import io.restante.client.concurrent.HandlerThreads;
import io.restante.client.concurrent.Loop;
import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.request.DeliveryRoutes;
import io.restante.client.request.ItemResult;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.Settlement;
import java.util.ArrayDeque;
import java.util.Deque;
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
    this.leases =
        new Leases(
            context,
            settings.concurrency(),
            settings.batchSize(),
            settings.throttle(),
            settings.leaseDuration());
    this.receiver = new Receiver(context.transport(), settings, leases);
    this.handlers =
        new HandlerThreads(
            settings.executor(), context.threadName("handler"), settings.concurrency());
    this.settling = new Loop(context.threadName("settle"));
    this.renewing = new Loop(context.threadName("renew"));
  }

  @Override
  void startThreads() {
    settings.throttle().onChange(leases::wake);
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
    Deque<Map<Lease, JsonObject>> waiting = new ArrayDeque<>();
    for (int from = 0; from < deliveries.size(); from += settings.batchSize()) {
      int to = Math.min(deliveries.size(), from + settings.batchSize());
      waiting.add(register(deliveries.subList(from, to)));
    }
    try {
      while (!waiting.isEmpty() && !polling.isStopped()) {
        Map<Lease, JsonObject> next = waiting.peek();
        if (next.keySet().stream().allMatch(Lease::isHeld)) {
          handlers.execute(polling, () -> run(next));
        } else {
          releaseUnhandled(next);
        }
        waiting.remove();
      }
    } finally {
      waiting.forEach(this::releaseUnhandled);
    }
  }

  /** Adds the leases of one call of the handler. */
  private Map<Lease, JsonObject> register(List<Receiver.Leased> deliveries) {
    Cancellation handler = new Cancellation();
    Map<Lease, JsonObject> call = new LinkedHashMap<>();
    for (Receiver.Leased leased : deliveries) {
      call.put(
          new Lease(leased.token(), leased.end(), settings.handlerTimeout(), handler),
          leased.delivery());
    }
    leases.add(call.keySet());
    return call;
  }

  private void run(Map<Lease, JsonObject> call) {
    if (settings.batches() != null) {
      new BatchRun<>(context, settings, leases).run(call);
    } else {
      call.forEach((lease, json) -> new HandlerRun<>(context, settings, leases, lease).run(json));
    }
  }

  private void releaseUnhandled(Map<Lease, JsonObject> call) {
    leases.acksWaitForReceive(false);
    call.keySet().forEach(lease -> leases.decide(lease, HandlerOutcome.RELEASED, null));
    leases.handlerEnded();
  }

  private void releaseUnanswered() {
    leases.acksWaitForReceive(false);
    dispatch(receiver.recoverUnanswered());
  }

  /** Needs no key, because a token settles only once. */
  private void settle() throws InterruptedException {
    List<Leases.Decision> batch = leases.awaitDecisions();
    List<ItemResult<MessageState>> results;
    try {
      results = send(batch.get(0).settlement(), batch.stream().map(Leases.Decision::item).toList());
    } catch (RuntimeException failure) {
      leases.repeat(batch);
      throw failure;
    }
    Optional<RestanteClientException> retryable = leases.answered(batch, results);
    if (retryable.isPresent()) {
      throw retryable.get();
    }
  }

  private List<ItemResult<MessageState>> send(Settlement how, List<DeliverySettlement> items) {
    Request request = settings.source().routes().settle(how, items).withoutKey();
    return context.transport().send(request, DeliveryRoutes::settled);
  }
}
