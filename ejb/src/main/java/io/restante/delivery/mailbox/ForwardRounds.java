package io.restante.delivery.mailbox;

import io.micrometer.core.instrument.Counter;
import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.delivery.mailbox.ForwardEnvelopesCommand.Outcome;
import io.restante.delivery.mailbox.MailboxForwardStore.Result;
import io.restante.delivery.mailbox.MailboxForwardTransactions.Batch;
import io.restante.engine.command.BackgroundCommands;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.mailbox.store.PageByteLimit;
import io.restante.platform.backoff.Failing;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.queue.service.QueueDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Forwards one batch of each of several mailboxes. Their commands share transactions. Only one
 * thread runs rounds.
 */
@ApplicationScoped
class ForwardRounds {
  private static final Duration ACCEPTED_AT_PRECISION = Duration.ofSeconds(10);

  /** These refusals pass by themselves, and say nothing about the forward. */
  private static final Set<ErrorCode> PASSING =
      Set.of(
          ErrorCode.UNAVAILABLE,
          ErrorCode.UNKNOWN_OUTCOME,
          ErrorCode.OVERLOADED,
          ErrorCode.DISPATCH_PAUSED);

  private static final MetricDefinition FORWARDED =
      new MetricDefinition(
          "restante_mailbox_forwarded_total", "Envelopes that this node has stored in queues");

  /** Only forwards with envelopes that wait have a scan. */
  private final Map<Long, ForwardScan> scans = new ConcurrentHashMap<>();

  @Inject private MailboxForwardTransactions transactions;
  @Inject private BackgroundCommands commands;
  @Inject private QueueDirectory queues;
  @Inject private AccessControl access;
  @Inject private TransactionRetry retry;
  @Inject private MeterFactory meters;
  @Inject private Clock clock;

  private Counter forwarded;

  void forgetScans() {
    scans.clear();
  }

  void registerMeters() {
    forwarded = meters.counter(FORWARDED);
  }

  /** Returns the mailboxes with a scan. */
  Set<Long> unfinished() {
    return Set.copyOf(scans.keySet());
  }

  /** Runs a round. Returns the mailboxes that have more envelopes to forward at once. */
  List<Long> run(List<Long> mailboxIds) {
    Round round = new Round();
    Set<Long> deleted = new HashSet<>(mailboxIds);
    for (MailboxForward forward : transactions.forwards(mailboxIds)) {
      deleted.remove(forward.mailboxId());
      round.add(forward);
    }
    scans.keySet().removeAll(deleted);
    return round.finish();
  }

  /** Returns why the forward cannot run, or null. Audits nothing. */
  private ErrorCode obstacle(MailboxForward forward) {
    Caller runsAs = forward.runsAs();
    boolean hasGrants =
        access.allows(runsAs, Capability.MAILBOX_MANAGE, forward.mailbox())
            && access.allows(runsAs, Capability.MAILBOX_RECEIVE, forward.mailbox())
            && access.allows(runsAs, Capability.QUEUE_ENQUEUE, forward.queue())
            && (!forward.state().deviceNames()
                || access.allows(runsAs, Capability.ADMIN, forward.mailbox()));
    if (!hasGrants) {
      return ErrorCode.FORBIDDEN;
    }
    RequestDecision<?> queue = RequestDecision.from(() -> queues.require(forward.queue()));
    return queue.refusal() == null ? null : queue.refusal().code();
  }

  private record Attempt(MailboxForward forward, ForwardScan scan, Batch batch) {}

  private final class Round {
    private final List<Attempt> attempts = new ArrayList<>();
    private final List<Result> results = new ArrayList<>();
    private final List<Long> withMore = new ArrayList<>();
    private long bytes;

    void add(MailboxForward forward) {
      ForwardScan scan = scanOf(forward);
      if (scan.pauses(System.nanoTime())) {
        return;
      }
      if (forward.state().waitingEnvelopes() == 0) {
        end(forward, new ForwardScan(forward.revision()), ForwardPage.EMPTY, Outcome.NOTHING);
        return;
      }
      ErrorCode obstacle = obstacle(forward);
      if (obstacle != null) {
        end(forward, scan, ForwardPage.EMPTY, Outcome.refused(obstacle));
        return;
      }
      Batch batch = transactions.next(forward, scan);
      if (batch.command().items().isEmpty()) {
        end(forward, scan, batch.page(), Outcome.NOTHING);
        return;
      }
      attempts.add(new Attempt(forward, scan, batch));
      bytes += batch.command().size().bytes();
      if (bytes >= PageByteLimit.FORWARD.limit()) {
        runCommands();
      }
    }

    List<Long> finish() {
      runCommands();
      if (!results.isEmpty()) {
        retry.run(() -> transactions.record(results));
      }
      return withMore;
    }

    private ForwardScan scanOf(MailboxForward forward) {
      ForwardScan scan = scans.get(forward.mailboxId());
      long now = System.nanoTime();
      if (scan == null || !scan.continues(forward.revision(), now)) {
        return new ForwardScan(forward.revision());
      }
      List<String> waiting = scan.takeSendersToCheck(now);
      return !waiting.isEmpty() && transactions.hasFreedShare(forward, waiting)
          ? new ForwardScan(forward.revision())
          : scan;
    }

    private void runCommands() {
      List<RequestDecision<Outcome>> decisions =
          commands.decide(attempts.stream().map(attempt -> attempt.batch().command()).toList());
      for (int i = 0; i < attempts.size(); i++) {
        Attempt attempt = attempts.get(i);
        RequestDecision<Outcome> decision = decisions.get(i);
        end(
            attempt.forward(),
            attempt.scan(),
            attempt.batch().page(),
            decision.refusal() == null
                ? decision.result()
                : Outcome.refused(decision.refusal().code()));
      }
      attempts.clear();
      bytes = 0;
    }

    private void end(MailboxForward forward, ForwardScan scan, ForwardPage page, Outcome outcome) {
      String failure = scan.after(page, outcome, System.nanoTime());
      scans.compute(forward.mailboxId(), (_, _) -> scan.isNew() ? null : scan);
      forwarded.increment(outcome.forwarded());
      if (outcome.refusal() == null && page.hasMore()) {
        withMore.add(forward.mailboxId());
      }
      boolean isPassing = outcome.refusal() != null && PASSING.contains(outcome.refusal());
      Result result = new Result(forward, outcome.forwarded() > 0, failure);
      if (!isPassing && isNews(result)) {
        results.add(result);
      }
    }

    private boolean isNews(Result result) {
      Failing shown = result.forward().state().failing();
      Instant accepted = result.forward().state().lastAcceptedAt();
      return !Objects.equals(shown == null ? null : shown.code(), result.failure())
          || (result.hasAccepted()
              && (accepted == null
                  || accepted.plus(ACCEPTED_AT_PRECISION).isBefore(clock.instant())));
    }
  }
}
