package io.restante.engine.command.prepared;

import io.restante.access.audit.AuditEntry;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ResourceId;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finishes or aborts a {@linkplain io.restante.engine.prepared.PreparedCommit prepared commit}, and
 * deletes its rows. Only a resource that needs a repair refuses it. Then it has changed nothing.
 *
 * @param isFirst false if another transaction may have ended the commit. True saves a statement
 * @param audit null, unless an administrator has decided
 */
public record EndCommitCommand(
    PreparedParts commit, CommitOutcome ending, boolean isFirst, AuditEntry audit)
    implements Command<EndCommitCommand.Result> {

  /**
   * The outcome of an attempt.
   *
   * @param isApplied whether this command has ended the commit
   * @param waitsFor null, or a commit that must end first
   * @param dropped the parts of a finished commit whose resource or pin was gone
   */
  public record Result(boolean isApplied, CommitId waitsFor, int dropped) {}

  @Override
  public Phase phase() {
    return Phase.SETTLE;
  }

  @Override
  public Collection<ResourceId> resources() {
    return commit.resources();
  }

  @Override
  public RequestSize size() {
    return commit.size();
  }

  @Override
  public boolean isLarge() {
    return size().bytes() > LargeMessageMemory.THRESHOLD_BYTES;
  }

  @Override
  public void declare(UnitOfWork work) {
    commit.parts().forEach(part -> part.declare(work));
    if (!isFirst || !work.mayInsertUnchecked()) {
      work.prepared().expectUncertain(commit.id());
    }
  }

  @Override
  public Result execute(UnitOfWork work) {
    if (!work.prepared().exists(commit.id())) {
      return new Result(false, null, 0);
    }
    Map<ResourceId, SendReservations> targets = new HashMap<>();
    List<CommitPart> left =
        commit.parts().stream().filter(part -> isLeft(part, work, targets)).toList();
    Optional<CommitId> earlier =
        targets.values().stream().flatMap(target -> target.before(commit.id()).stream()).findAny();
    if (ending.finishes() && earlier.isPresent()) {
      return new Result(false, earlier.get(), 0);
    }
    work.prepared().end(commit.id(), commit.rows(), targets);
    left.forEach(part -> apply(part, work));
    if (audit != null) {
      work.auditChange(audit);
    }
    return new Result(true, null, ending.finishes() ? commit.rows() - left.size() : 0);
  }

  /** A refusal would let the batch commit half of the parts, so it must fail the transaction. */
  private void apply(CommitPart part, UnitOfWork work) {
    try {
      if (part instanceof CommitPart.Pinned pinned) {
        pinned.settle(work, ending);
      } else if (ending.finishes()) {
        ((CommitPart.Send) part).store(work);
      }
    } catch (RestanteException refusal) {
      work.prepared().fail(refusal);
    }
  }

  private static boolean isLeft(
      CommitPart part, UnitOfWork work, Map<ResourceId, SendReservations> targets) {
    try {
      if (part instanceof CommitPart.Pinned pinned) {
        return pinned.isPinned(work);
      }
      targets.put(part.resource(), ((CommitPart.Send) part).reservations(work));
      return true;
    } catch (NotFoundException deleted) {
      return false;
    }
  }
}
