package io.restante.inbox.service;

import io.restante.engine.command.DeferredCommands;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.inbox.InboxClaim;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ExpiryClock;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * Begins the {@link ClaimTransaction} of the thread's transaction, and repeats its steps while the
 * caller wants to wait. A wait costs the message one delivery, where a broker without a backoff
 * would use up all of them.
 */
@ApplicationScoped
class DatasourceClaims {
  private static final Duration FAILURE_PAUSE = Duration.ofSeconds(1);
  private static final Duration MIN_CLAIM_PAUSE = Duration.ofMillis(10);

  @Inject private ApplicationDecisions decisions;
  @Inject private ClaimConnections connections;
  @Inject private ReservationStore store;
  @Inject private InboxDomains domains;
  @Inject private OutsideTransaction outside;
  @Inject private DeferredCommands deferred;
  @Inject private ExpiryClock clock;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry registry;

  /** Returns nothing if the thread has no transaction, or its claims are on {@code RestanteDS}. */
  Optional<ClaimTransaction> current() {
    return registry.getTransactionKey() == null
        ? Optional.empty()
        : Optional.ofNullable((ClaimTransaction) registry.getResource(ClaimTransaction.class));
  }

  /**
   * @param hasClaimed whether the transaction has claimed a message already
   */
  void begin(DataSource datasource, Deadline waitEnd, boolean hasClaimed) {
    Optional<ApplicationDecisions.Decision> decision = join(datasource, waitEnd);
    Optional<ClaimTransaction> begun = current();
    if (begun.isPresent() || hasClaimed) {
      if (!begun
          .map(ClaimTransaction::datasource)
          .equals(decision.map(ApplicationDecisions.Decision::datasource))) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "The claims of this transaction commit with another datasource. Call commitWith once, before the first claim.");
      }
    } else if (decision.isPresent()) {
      ClaimTransaction claims =
          new ClaimTransaction(decision.get(), waitEnd, connections, store, clock::read);
      registry.registerInterposedSynchronization(claims);
      // WildFly drops a synchronization without a word if the transaction was marked before.
      if (!isActive()) {
        throw new RestanteException(
            ErrorCode.UNAVAILABLE, "The transaction can only roll back, so it claims no message.");
      }
      registry.putResource(ClaimTransaction.class, claims);
    }
  }

  InboxClaim claim(ClaimTransaction claims, MessageKey message, InboxTable.Work<InboxClaim> claim) {
    for (Duration pause = MIN_CLAIM_PAUSE; ; pause = doubled(pause)) {
      try {
        if (!domains.isKnown(message.scope().domain())) {
          outside.run(() -> domains.require(message.scope().domain()));
        }
        InboxClaim result = claims.claim(message, claim);
        if (result instanceof InboxClaim.Claimed) {
          deferred.runLast(claims::reserve);
        }
        if (!(result instanceof InboxClaim.InProgress) || !pause(pause, claims.waitEnd())) {
          return result;
        }
      } catch (RestanteException failure) {
        if (failure.code() != ErrorCode.UNAVAILABLE
            || claims.hasClaims()
            || !pause(FAILURE_PAUSE, claims.waitEnd())) {
          throw failure;
        }
      }
    }
  }

  private Optional<ApplicationDecisions.Decision> join(DataSource datasource, Deadline waitEnd) {
    while (true) {
      try {
        Optional<ApplicationDecisions.Decision> decision = decisions.join(datasource);
        if (decision.isPresent() && !decisions.isLoaded()) {
          outside.run(decisions::load);
        }
        return decision;
      } catch (RestanteException failure) {
        if (failure.code() == ErrorCode.UNSUPPORTED_CAPABILITY) {
          WarningOnce.log(failure.getMessage());
        }
        if (!pause(FAILURE_PAUSE, waitEnd)) {
          throw failure;
        }
      }
    }
  }

  /** Returns false if no further attempt may follow. */
  private boolean pause(Duration pause, Deadline waitEnd) {
    if (waitEnd.isOver() || !isActive()) {
      return false;
    }
    LockSupport.parkNanos(
        TimeUnit.MILLISECONDS.toNanos(Math.min(pause.toMillis(), waitEnd.millis())));
    return isActive() && !Thread.currentThread().isInterrupted();
  }

  private static Duration doubled(Duration pause) {
    return pause.compareTo(FAILURE_PAUSE.dividedBy(2)) < 0 ? pause.multipliedBy(2) : pause;
  }

  private boolean isActive() {
    return registry.getTransactionStatus() == Status.STATUS_ACTIVE;
  }
}
