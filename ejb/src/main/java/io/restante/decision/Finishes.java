package io.restante.decision;

import io.restante.command.prepared.EndCommand;
import io.restante.command.prepared.Ending;
import io.restante.command.prepared.Part;
import io.restante.command.prepared.PreparedParts;
import io.restante.config.Budget;
import io.restante.decision.table.DecisionFailure;
import io.restante.resource.ResourceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The decided commits of this node that wait for their last batch. Those with the same first
 * resource go together, in the order of their preparation, and usually join its next command.
 * Nothing is lost with them, because the {@link Recovery} finds their rows.
 *
 * <p>A commit that cannot end stays here, and does not wait for the recovery. Otherwise the later
 * commits with its key would never catch up.
 */
final class Finishes {
  private static final Duration LATEST = Duration.ofMillis(10);

  /**
   * A finish costs as much as a preparation. Gathered for this time, many share their statements.
   */
  private static final Duration GATHERING = Duration.ofMillis(40);

  /** After this many attempts behind an earlier commit, a commit waits for {@link #resume}. */
  private static final int QUICK_ATTEMPTS = 100;

  /** A larger commit does not stay in memory for that long. */
  private static final long PARKED_BYTES = 16 << 10;

  private final Batches batches;
  private final Budget memory;
  private final Map<ResourceId, Lane> lanes = new HashMap<>();
  private List<Waiting> parked = new ArrayList<>();

  /** When the commits of a resource begin. The most urgent one decides for all. */
  enum Pace {
    GATHER,
    NEXT_COMMAND,
    AT_ONCE
  }

  private record Waiting(EndCommand command, int attempts, CompletableFuture<Void> end) {
    ResourceId resource() {
      return command.commit().resources().get(0);
    }

    Waiting again() {
      return new Waiting(
          new EndCommand(command.commit(), command.ending(), false, null), attempts + 1, end);
    }
  }

  /** The commits of one resource. The next ones begin when all running ones have ended. */
  private static final class Lane {
    private List<Waiting> waiting = new ArrayList<>();
    private boolean isRunning;

    /** Null while none waits. */
    private Pace pace;
  }

  Finishes(Batches batches, Budget memory) {
    this.batches = batches;
    this.memory = memory;
  }

  /** Ends a commit. The stage fails if the commit is left to the recovery. */
  CompletableFuture<Void> add(PreparedParts commit, Ending ending, boolean isUrgent) {
    if (commit.rows() == 0) {
      return CompletableFuture.completedFuture(null);
    }
    long bytes = commit.size().bytes();
    memory.add(bytes);
    Waiting next =
        new Waiting(new EndCommand(commit, ending, true, null), 0, new CompletableFuture<>());
    enter(next.resource(), List.of(next), isUrgent ? Pace.AT_ONCE : paceOf(commit));
    return next.end().whenComplete((nothing, failure) -> memory.add(-bytes));
  }

  /** Lets the commits of a resource begin sooner. */
  void hurry(ResourceId resource, Pace pace) {
    enter(resource, List.of(), pace);
  }

  /** Repeats the commits that have failed, or have waited for long. */
  void resume() {
    List<Waiting> due;
    synchronized (this) {
      due = parked;
      parked = new ArrayList<>();
    }
    due.stream()
        .collect(Collectors.groupingBy(Waiting::resource))
        .forEach((resource, own) -> enter(resource, own, Pace.AT_ONCE));
  }

  /**
   * A waiting consumer of the source may need a pinned key. Other senders may follow a key of a
   * send.
   */
  private Pace paceOf(PreparedParts commit) {
    if (batches.isAwaited(commit.resources().get(0))) {
      return Pace.AT_ONCE;
    }
    boolean isNeeded =
        commit.resources().stream().skip(1).anyMatch(batches::isAwaited)
            || commit.parts().stream()
                .anyMatch(part -> part instanceof Part.Send send && send.claim().key() != null);
    return isNeeded ? Pace.NEXT_COMMAND : Pace.GATHER;
  }

  /** The bus calls {@link #begin} under its lock. So no method calls the bus under this one. */
  private void enter(ResourceId resource, List<Waiting> more, Pace pace) {
    synchronized (this) {
      Lane lane =
          more.isEmpty()
              ? lanes.get(resource)
              : lanes.computeIfAbsent(resource, first -> new Lane());
      if (lane == null) {
        return;
      }
      lane.waiting.addAll(more);
      if (lane.waiting.isEmpty() || (lane.pace != null && lane.pace.compareTo(pace) >= 0)) {
        return;
      }
      lane.pace = pace;
      if (lane.isRunning) {
        return;
      }
    }
    schedule(resource, pace);
  }

  private void schedule(ResourceId resource, Pace pace) {
    if (pace == Pace.GATHER) {
      Waiting first = firstOf(resource);
      batches.later(
          GATHERING,
          () -> {
            if (first != null && !first.end().isDone()) {
              hurry(resource, Pace.NEXT_COMMAND);
            }
          });
    } else {
      batches.withNextCommand(
          resource, pace == Pace.AT_ONCE ? Duration.ZERO : LATEST, () -> begin(resource));
    }
  }

  private synchronized Waiting firstOf(ResourceId resource) {
    Lane lane = lanes.get(resource);
    return lane == null || lane.waiting.isEmpty() ? null : lane.waiting.get(0);
  }

  private void begin(ResourceId resource) {
    List<Waiting> due;
    synchronized (this) {
      Lane lane = lanes.get(resource);
      if (lane == null || lane.isRunning) {
        return;
      }
      due = lane.waiting;
      lane.waiting = new ArrayList<>();
      lane.isRunning = true;
      lane.pace = null;
    }
    due.sort(Comparator.comparingLong(each -> each.command().commit().number()));
    var unused =
        CompletableFuture.allOf(
                due.stream().map(this::attempt).toArray(CompletableFuture<?>[]::new))
            .whenComplete((nothing, failure) -> afterAttempts(resource));
  }

  private CompletableFuture<?> attempt(Waiting commit) {
    return batches
        .end(commit.command())
        .whenComplete(
            (result, failure) -> {
              if (failure == null && result.waitsFor() == null) {
                commit.end().complete(null);
              } else if (failure == null && commit.attempts() < QUICK_ATTEMPTS) {
                enter(commit.resource(), List.of(commit.again()), Pace.NEXT_COMMAND);
              } else if (commit.command().size().bytes() <= PARKED_BYTES) {
                park(commit.again());
              } else {
                commit
                    .end()
                    .completeExceptionally(
                        DecisionFailure.outage("The commit waits for the recovery."));
              }
            });
  }

  private synchronized void park(Waiting commit) {
    parked.add(commit);
  }

  private void afterAttempts(ResourceId resource) {
    Pace pace;
    synchronized (this) {
      Lane lane = lanes.get(resource);
      lane.isRunning = false;
      pace = lane.pace;
      if (lane.waiting.isEmpty()) {
        lanes.remove(resource);
        return;
      }
    }
    schedule(resource, pace);
  }
}
