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
import io.restante.identifier.Identifiers;
import io.restante.queue.DeliverySettlement;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs the handler under one lease, and turns its result into a decision or an atomic command. */
final class HandlerRun<T> {
  private static final Backoff CONFLICTS = new Backoff(Duration.ofMillis(5), Duration.ofSeconds(1));
  private static final Backoff RETRIES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  private final WorkerContext context;
  private final WorkerBuilder.Settings<T> settings;
  private final Leases leases;
  private final Lease lease;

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
          commit(effects.get(), run);
        } else {
          decide(HandlerOutcome.ACKNOWLEDGED);
        }
      }
    } catch (ReleaseException release) {
      decide(HandlerOutcome.RELEASED);
    } catch (DeadLetterException deadLetter) {
      decide(
          HandlerOutcome.DEAD_LETTERED,
          deadLetter.reason(),
          null,
          Objects.requireNonNullElse(deadLetter.getCause(), deadLetter));
    } catch (RetryLaterException retry) {
      Throwable failure = Objects.requireNonNullElse(retry.getCause(), retry);
      decide(HandlerOutcome.FAILED, reasonFor(failure), retry.delay(), failure);
    } catch (Throwable failure) {
      if (lease.isHeld()) {
        context.handlerFailed(failure);
        decide(HandlerOutcome.FAILED, reasonFor(failure), null, failure);
      }
    }
  }

  /**
   * The command contains the acknowledgement. So at most one command commits for a lease, and none
   * after a nack or release.
   */
  private void commit(AtomicCommand effects, int run) throws InterruptedException {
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
        context.handlerFailed(rejected);
        decide(HandlerOutcome.FAILED, rejected.codeName(), null, rejected);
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

  private void decide(HandlerOutcome outcome) {
    if (lease.isHeld()) {
      leases.decide(lease, outcome, null);
    }
  }

  private void decide(HandlerOutcome outcome, String reason, Duration delay, Throwable failure) {
    if (lease.isHeld()) {
      String detail = describe(settings.nackDetail(), failure);
      boolean parks = outcome == HandlerOutcome.DEAD_LETTERED;
      leases.settle(
          lease,
          outcome,
          new DeliverySettlement(lease.token(), null, asIdentifier(reason), parks, delay, detail));
    }
  }

  private String reasonFor(Throwable failure) {
    return Objects.requireNonNullElse(
        describe(settings.nackReason(), failure), failure.getClass().getSimpleName());
  }

  /** Returns the text of an application's function, or null if it fails too. */
  private String describe(Function<Throwable, String> function, Throwable failure) {
    try {
      return function.apply(failure);
    } catch (RuntimeException alsoFailed) {
      context.handlerFailed(alsoFailed);
      return null;
    }
  }

  private static String asIdentifier(String reason) {
    return reason
        .codePoints()
        .limit(Identifiers.MAX_LENGTH)
        .mapToObj(Character::toString)
        .map(character -> Identifiers.isValid(character) ? character : "_")
        .collect(Collectors.joining());
  }
}
