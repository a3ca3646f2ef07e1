package io.restante.decision;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.audit.AuditEntry;
import io.restante.command.CommandTransaction;
import io.restante.command.prepared.EndCommand;
import io.restante.command.prepared.Ending;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.prepared.CommitId;
import io.restante.prepared.PreparedCommit;
import io.restante.prepared.PreparedStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the commits in doubt, and ends one as an administrator decides. That locks its resources as
 * a batch does, then the audit and the stored answer. A crash leaves the commit prepared, or ended.
 */
@Stateless
public class CommitAdministration {
  private static final int LISTED = 1_000;

  @Inject private PreparedStore store;
  @Inject private PreparedReader reader;
  @Inject private PreparedCommits commits;
  @Inject private SharedBatches batches;
  @Inject private CommandTransaction transaction;
  @Inject private AccessControl access;
  @Inject private Clock clock;

  /**
   * @param reason why this node has not ended the commit, or null
   */
  public record CommitInDoubt(
      String id,
      Instant preparedAt,
      String datasource,
      String node,
      int acknowledgements,
      int sends,
      boolean restored,
      String reason) {}

  /**
   * Returns the commits that are a minute old, or that this node has failed to end. The oldest is
   * first.
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<CommitInDoubt> list(Caller caller) {
    access.requireAdministrator(caller, "commit.list");
    Instant latest = clock.instant().minus(CommitFindings.IN_DOUBT);
    List<CommitInDoubt> found = new ArrayList<>();
    for (PreparedCommit commit : store.commits(Instant.EPOCH, LISTED)) {
      CommitId id = commit.id();
      String reason = commits.recovery().obstacleOf(id);
      if (reason != null || id.time().isBefore(latest)) {
        PreparedStore.Counts parts = store.counts(id);
        found.add(
            new CommitInDoubt(
                id.text(),
                id.time(),
                commit.datasource(),
                commit.node(),
                parts.acknowledgements(),
                parts.sends(),
                commit.isRestored(),
                reason));
      }
    }
    return found;
  }

  /**
   * Finishes or aborts a commit, whatever its database has decided.
   *
   * @throws RestanteException NOT_FOUND if it has ended, or CONFLICT if an earlier one must end
   *     first
   */
  public void end(Caller caller, String id, boolean finishes) {
    String action = finishes ? "commit.finish" : "commit.abort";
    access.requireAdministrator(caller, action);
    EndCommand command =
        new EndCommand(
            CommitId.parse(id).flatMap(reader::parts).orElseThrow(NotFoundException::new),
            finishes ? Ending.FINISH : Ending.RELEASE,
            false,
            AuditEntry.of(caller.principalId(), action).withDetail(id));
    EndCommand.Result result = batches.counted(command, transaction.runWithCaller(command));
    if (result.waitsFor() != null) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The messages must follow those of the commit %s. End that one first."
              .formatted(result.waitsFor().text()));
    }
    if (!result.isApplied()) {
      throw new NotFoundException();
    }
  }
}
