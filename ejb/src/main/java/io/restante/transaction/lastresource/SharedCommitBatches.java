package io.restante.transaction.lastresource;

import io.micrometer.core.instrument.Counter;
import io.restante.engine.command.CommandBus;
import io.restante.engine.command.prepared.EndCommitCommand;
import io.restante.engine.command.prepared.PreparedParts;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.engine.resource.ResourceId;
import io.restante.inbox.service.InboxReservations;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Finishes or aborts each {@link PreparedCommit} in a group commit of this node, and counts the
 * outcomes in metrics.
 */
@ApplicationScoped
class SharedCommitBatches implements CommitBatches {
  private static final Logger LOG = Logger.getLogger("io.restante.decision.SharedBatches");
  static final int MAX_COMMITS = 100_000;
  private static final MetricDefinition ENDED =
      new MetricDefinition(
          "restante_prepared_commits_total", "Prepared commits that this node has ended");
  private static final MetricDefinition DROPPED =
      new MetricDefinition(
          "restante_prepared_dropped_parts_total",
          "Sends and acknowledgements of finished commits whose resource or lease was gone");

  @Inject private CommandBus bus;
  @Inject private ArrivalNotifier arrivals;
  @Inject private PreparedReader reader;
  @Inject private InboxReservations reservations;
  @Inject private MeterFactory meters;

  private Counter finished;
  private Counter aborted;
  private Counter dropped;

  void register() {
    finished = meters.counter(ENDED, "outcome", "finished");
    aborted = meters.counter(ENDED, "outcome", "aborted");
    dropped = meters.counter(DROPPED);
  }

  @Override
  public CompletableFuture<EndCommitCommand.Result> end(EndCommitCommand command) {
    return bus.run(command)
        .thenApply(answer -> counted(command, answer.outcome()))
        .toCompletableFuture();
  }

  @Override
  public boolean endReservations(CommitId id, boolean finishes) {
    return reservations.end(id, finishes);
  }

  @Override
  public void withNextCommand(ResourceId resource, Duration latest, Runnable task) {
    bus.withNextCommand(resource, latest, task);
  }

  @Override
  public void later(Duration delay, Runnable task) {
    CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
        .execute(task);
  }

  @Override
  public boolean isAwaited(ResourceId resource) {
    return arrivals.isAwaited(resource);
  }

  @Override
  public boolean isBlocked(ResourceId resource) {
    return arrivals.isBlocked(resource);
  }

  @Override
  public List<PreparedCommit> commits(Instant from) {
    return reader.commits(from, MAX_COMMITS);
  }

  @Override
  public Optional<PreparedParts> parts(CommitId id) {
    return reader.parts(id);
  }

  EndCommitCommand.Result counted(EndCommitCommand command, EndCommitCommand.Result result) {
    if (result.isApplied()) {
      (command.ending().finishes() ? finished : aborted).increment();
    }
    if (result.dropped() > 0) {
      dropped.increment(result.dropped());
      LOG.debugf(
          "%d parts of the commit %s are dropped.", result.dropped(), command.commit().id().text());
    }
    return result;
  }
}
