package io.restante.client.monitor;

import io.micrometer.core.instrument.MeterRegistry;
import io.restante.client.error.RestanteClientException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records the events of a client as meters named {@code restante.client.*}. Only this class needs
 * Micrometer.
 */
public final class ClientMetrics implements ClientListener {
  private final MeterRegistry meters;
  private final AtomicLong waiting = new AtomicLong();

  public ClientMetrics(MeterRegistry meters) {
    this.meters = meters;
    meters.gauge("restante.client.outbox.waiting", waiting);
  }

  @Override
  public void requestCompleted(String route, Duration duration, RestanteClientException failure) {
    String code = failure == null ? "OK" : failure.codeName();
    meters.timer("restante.client.requests", "route", route, "code", code).record(duration);
  }

  @Override
  public void requestRetried(String route, RestanteClientException failure) {
    meters
        .counter("restante.client.retries", "route", route, "code", failure.codeName())
        .increment();
  }

  @Override
  public void messageHandled(String resource, HandlerOutcome outcome, Duration duration) {
    meters
        .timer("restante.client.messages", "resource", resource, "outcome", outcome.name())
        .record(duration);
  }

  @Override
  public void leaseLost(String resource) {
    meters.counter("restante.client.leases.lost", "resource", resource).increment();
  }

  @Override
  public void itemRejected(String resource, long id, RestanteClientException failure) {
    // No tag names the resource, because an application may send to any number of mailboxes.
    meters.counter("restante.client.outbox.rejected", "code", failure.codeName()).increment();
  }

  @Override
  public void itemsWaiting(long count) {
    waiting.set(count);
  }
}
