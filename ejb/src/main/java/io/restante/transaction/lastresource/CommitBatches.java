package io.restante.transaction.lastresource;

import io.restante.engine.command.prepared.EndCommitCommand;
import io.restante.engine.command.prepared.PreparedParts;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.engine.resource.ResourceId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Gives the {@link CommitFinisher} and the {@link CommitRecovery} the database access and the
 * scheduling that they need to finish or abort a {@link PreparedCommit}. That is the second phase
 * of the logging last resource protocol. If a returned future fails, its command may still have
 * committed in Restante's database.
 */
interface CommitBatches {
  CompletableFuture<EndCommitCommand.Result> end(EndCommitCommand command);

  /** Completes or removes the reservations of the inbox. Returns false if the commit has none. */
  boolean endReservations(CommitId id, boolean finishes);

  /** Runs a task with the next command of a resource, or after a time. */
  void withNextCommand(ResourceId resource, Duration latest, Runnable task);

  /** Runs a task after a time. */
  void later(Duration delay, Runnable task);

  /** Returns true if a consumer on this node waits for a resource. */
  boolean isAwaited(ResourceId resource);

  /** Returns true if such a consumer may need the key or the room of a leased message. */
  boolean isBlocked(ResourceId resource);

  /** Returns the commits from a time on, the oldest first. */
  List<PreparedCommit> commits(Instant from);

  /** Returns the parts of a commit, or nothing if it has ended. */
  Optional<PreparedParts> parts(CommitId id);
}
