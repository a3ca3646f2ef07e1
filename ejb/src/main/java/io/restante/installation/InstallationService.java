package io.restante.installation;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.consistency.ConsistencyTransaction;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.monitoring.sample.Sampler;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeLog;
import io.restante.platform.database.AfterCommitAction;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.dispatch.DispatchState;
import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Changes the dispatch state of the installation (running, paused or restored), and raises the
 * heartbeat counter by which nodes detect a restore.
 *
 * <p>Each write locks the row of the installation after all resources. Then it only inserts audit
 * records, its stored answer and its row of the change log. A crash before the commit leaves
 * nothing. After the commit, this node knows the new state at once, and the other nodes after their
 * next read.
 */
@Stateless
public class InstallationService {
  private static final Logger LOG = Logger.getLogger(InstallationService.class);

  @Inject private InstallationStore store;
  @Inject private DispatchGate gate;
  @Inject private ConsistencyTransaction resources;
  @Inject private Sampler sampler;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private ChangeLog changes;
  @Inject private Clock clock;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /** Returns the row, if a node has inserted it. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<InstallationRow> read() {
    return store.read();
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public DispatchStatus status(Caller caller) {
    access.requireAdministrator(caller, "dispatch.read");
    return store.status(store.read().orElseThrow(), clock.instant());
  }

  /** Pauses a running installation. Has no effect in the other states. */
  public void pause(Caller caller) {
    access.requireAdministrator(caller, "dispatch.pause");
    InstallationRow row = store.lock(clock.instant());
    DispatchState state = row.dispatch();
    change(
        row, state == DispatchState.RUNNING ? DispatchState.PAUSED : state, caller.principalId());
  }

  /**
   * Ends a pause.
   *
   * @throws RestanteException CONFLICT in the state RESTORED
   */
  public void resume(Caller caller) {
    access.requireAdministrator(caller, "dispatch.resume");
    InstallationRow row = store.lock(clock.instant());
    if (row.dispatch() == DispatchState.RESTORED) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The database was restored, and its sequences are not raised yet. Send POST"
              + " /admin/restored first.");
    }
    change(row, DispatchState.RUNNING, caller.principalId());
  }

  /**
   * Raises all sequences, as {@link ConsistencyTransaction#restored} says, and ends the state
   * RESTORED in the same transaction.
   *
   * @param resumes whether the state becomes RUNNING. If false, RESTORED becomes PAUSED, and the
   *     other states stay
   */
  public Map<ResourceKind, Integer> restored(Caller caller, long skipped, boolean resumes) {
    Map<ResourceKind, Integer> raised = resources.restored(caller, skipped);
    sampler.forgetGrowth();
    changes.record(Change.ALL);
    InstallationRow row =
        store.lock(clock.instant()).nextBeat().aboveLostBeats(store.databaseTime());
    boolean runs = resumes || row.dispatch() == DispatchState.RUNNING;
    change(row, runs ? DispatchState.RUNNING : DispatchState.PAUSED, caller.principalId());
    return raised;
  }

  /**
   * Raises the beat. Sets RESTORED if the database has lost the node's last beat, or if the node
   * has the setting for the first time.
   *
   * @param last a beat that was committed before this call, or {@link CommittedBeat#NONE}
   * @param startedRestored the value of {@code restante.start-restored}
   * @return the new beat, which the node may keep only if this call returns
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public CommittedBeat beat(CommittedBeat last, boolean startedRestored) {
    InstallationRow row = store.lock(clock.instant());
    InstallationRow next;
    if (last.isLostIn(row)) {
      next = notice(row.atLeast(last.number()), "the database has lost commits");
    } else if (startedRestored && !last.hasUsedSettingOn(row)) {
      next = notice(row, "a node was started with restante.start-restored");
    } else {
      next = row.nextBeat();
      store.update(next);
    }
    return new CommittedBeat(next.id(), next.beat(), startedRestored);
  }

  private InstallationRow notice(InstallationRow row, String reason) {
    afterCommit(
        () ->
            LOG.warnf(
                "The dispatch state is RESTORED, because %s. Only administrators are served. Send"
                    + " POST /admin/restored, and then resume the dispatch.",
                reason));
    return change(
        row.nextBeat().aboveLostBeats(store.databaseTime()),
        DispatchState.RESTORED,
        null,
        ": " + reason);
  }

  private void change(InstallationRow row, DispatchState state, String principalId) {
    change(row, state, principalId, "");
  }

  /** Stores the row with a state. Audits the state if it is another one. */
  private InstallationRow change(
      InstallationRow row, DispatchState state, String principalId, String remark) {
    InstallationRow next = row.become(state, clock.instant());
    store.update(next);
    if (state != row.dispatch()) {
      audit.record(
          AuditEntry.of(principalId, action(state)).withDetail("was " + row.dispatch() + remark));
    }
    afterCommit(() -> gate.committed(state));
    return next;
  }

  private static String action(DispatchState state) {
    return switch (state) {
      case RUNNING -> "dispatch.resume";
      case RESTORED -> "dispatch.restored";
      case PAUSED -> "dispatch.pause";
    };
  }

  private void afterCommit(Runnable action) {
    transaction.registerInterposedSynchronization(new AfterCommitAction(action));
  }
}
