package io.restante.client.worker;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.TransientFailureException;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.http.Backoff;
import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.request.AtomicCommand;
import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** Runs the handler under one lease, and turns its result into a decision or an atomic command. */
final class HandlerRun<T> {
  private static final Backoff CONFLICTS = new Backoff(Duration.ofMillis(5), Duration.ofSeconds(1));
  private static final Backoff RETRIES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  private final WorkerContext context;
  private final WorkerBuilder.Settings<T> settings;
  private final Leases leases;
  private final Lease lease;
  private final Failures failures;

  /** A handler of either kind. */
  interface Work<T> {
    Optional<AtomicCommand> handle(T message) throws Exception;
  }

  HandlerRun(
      WorkerContext context, WorkerBuilder.Settings<T> settings, Leases leases, Lease lease) {
    this.context = context;
    this.settings = settings;
    this.leases = leases;
    this.lease = lease;
    this.failures = new Failures(context, settings, leases);
  }

  void run(JsonObject delivery) {
    try {
      lease.handler().run(() -> handle(delivery));
    } finally {
      leases.handlerEnded();
    }
  }

  private void handle(JsonObject delivery) {
    try {
      T message = settings.source().message().apply(delivery, lease::isHeld);
      // Only a revision conflict leaves the lease undecided.
      for (int run = 1; lease.isHeld(); run++) {
        Optional<AtomicCommand> effects = settings.work().handle(message);
        if (effects.isPresent()) {
          commit(effects.get(), delivery, run);
        } else if (lease.isHeld()) {
          leases.decide(lease, HandlerOutcome.ACKNOWLEDGED, null);
        }
      }
    } catch (Throwable thrown) {
      failures.settle(lease, delivery, thrown);
    }
  }

  /**
   * The command contains the acknowledgement. So at most one command commits for a lease, and none
   * after a nack or release.
   */
  private void commit(AtomicCommand effects, JsonObject delivery, int run)
      throws InterruptedException {
    lease.committing(true);
    try {
      sendUntilDecided(settings.source().acknowledging().apply(effects, lease.token()).toRequest());
    } catch (RequestRejectedException rejected) {
      ErrorCode code = rejected.code();
      if (code == ErrorCode.REVISION_CONFLICT) {
        Thread.sleep(CONFLICTS.withJitter(run, rejected).toMillis());
      } else if (code == ErrorCode.STALE_LEASE || code == ErrorCode.LEASE_EXPIRED) {
        leases.lose(lease);
      } else {
        failures.fail(lease, delivery, rejected.codeName(), rejected);
      }
    } finally {
      lease.committing(false);
    }
  }

  /** Has its own retries, because a full queue must not use up the retry budget of the client. */
  private void sendUntilDecided(Request command) throws InterruptedException {
    Transport sameKey = context.transport().withKey(UUID.randomUUID().toString());
    for (int attempt = 1; lease.isHeld(); attempt++) {
      try {
        sameKey.send(command);
        if (lease.decide()) {
          context.handled(HandlerOutcome.ACKNOWLEDGED, lease.receivedNanos());
        }
        leases.end(lease);
      } catch (TransientFailureException | UnknownOutcomeException failure) {
        Thread.sleep(RETRIES.withJitter(attempt, failure).toMillis());
      }
    }
  }
}
