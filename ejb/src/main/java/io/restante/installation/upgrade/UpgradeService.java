package io.restante.installation.upgrade;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.installation.upgrade.AdmittedBuildStore.AdmittedBuild;
import io.restante.installation.upgrade.AdmittedBuildStore.EarlierNode;
import io.restante.platform.database.AfterCommitAction;
import io.restante.platform.database.MixedVersions;
import io.restante.platform.database.migration.SchemaMigration;
import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Admits this build to the database, and completes its upgrade. Until the upgrade is complete, the
 * earlier build can start, so nothing may be stored that it misreads. Afterwards, the database
 * refuses the nodes of that build.
 *
 * <p>Each write first locks all rows of {@code admitted_build}. A completion then locks the earlier
 * rows of {@code node}, deletes them with their builds, and inserts an audit record. A crash before
 * the commit leaves the upgrade as it was. An earlier node that starts at the same time either
 * commits its heartbeat first and is seen, or waits for the lock and is refused.
 */
@Stateless
public class UpgradeService {
  private static final Logger LOG = Logger.getLogger(UpgradeService.class);
  private static final String ACTION = "upgrade.complete";
  private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

  @Inject private AdmittedBuildStore store;
  @Inject private UpgradeCompletion completion;
  @Inject private SchemaMigration schema;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /** An upgrade that is not complete, with the nodes of the earlier builds. */
  private record OpenUpgrade(
      AdmittedBuild from, List<EarlierNode> nodes, HeartbeatSilence silence) {
    boolean isDue() {
      return silence.hasLasted(HeartbeatSilence.UNTIL_COMPLETION);
    }

    List<String> withoutAStop() {
      return nodes.stream().filter(node -> !node.hasStopped()).map(EarlierNode::name).toList();
    }
  }

  /**
   * Admits this build. A node calls this before it takes over the row of its earlier run, so that
   * the hour begins again after an operator has gone back.
   *
   * @return the version that the database needs, if it is too new for this build
   */
  public Optional<String> admit(String version) {
    List<AdmittedBuild> builds = store.lock();
    if (!builds.isEmpty() && builds.get(0).lastMigration() > schema.lastMigration()) {
      return Optional.of(builds.get(0).version());
    }
    store.admit(schema.lastMigration(), version);
    completion.update(checkSilence().isEmpty());
    return Optional.empty();
  }

  /** Completes the upgrade if no node of an earlier build has reported for an hour. */
  public void completeIfDue() {
    boolean isComplete = earlierOf(store.read()).isEmpty();
    completion.update(isComplete);
    if (isComplete) {
      return;
    }
    checkSilence()
        .filter(OpenUpgrade::isDue)
        .flatMap(due -> lockForCompletion())
        .filter(OpenUpgrade::isDue)
        .ifPresent(upgrade -> complete(upgrade, null, "no earlier node has reported for an hour"));
  }

  /**
   * Completes the upgrade. The operator thereby says that the silent nodes have ended.
   *
   * @throws RestanteException UNAVAILABLE if a node of an earlier build still reports
   */
  public void complete(Caller caller) {
    access.requireAdministrator(caller, ACTION);
    lockForCompletion()
        .ifPresent(
            upgrade -> {
              if (!upgrade.withoutAStop().isEmpty()
                  && !upgrade.silence().hasLasted(MixedVersions.NODE_TIMEOUT)) {
                throw new RestanteException(
                    ErrorCode.UNAVAILABLE,
                    ("These nodes have an earlier build, and may still run: %s. Upgrade or stop"
                            + " them. If they were killed, try again in 30 seconds.")
                        .formatted(String.join(", ", upgrade.withoutAStop())),
                    RETRY_AFTER);
              }
              complete(upgrade, caller.principalId(), "an administrator has asked for it");
            });
  }

  /**
   * Guards a new feature whose stored form the earlier build would misread. If all nodes of that
   * build have stopped, completes the upgrade in the caller's transaction. Call it before any lock.
   *
   * @param feature the subject of the refusal's first sentence
   * @throws RestanteException UNAVAILABLE if a node of an earlier build has not stopped
   */
  public void requireComplete(Caller caller, String feature) {
    if (completion.isComplete()) {
      return;
    }
    lockForCompletion()
        .ifPresent(
            upgrade -> {
              if (!upgrade.withoutAStop().isEmpty()) {
                throw new RestanteException(
                    ErrorCode.UNAVAILABLE,
                    feature
                        + " needs a complete upgrade. Upgrade or stop the earlier nodes. If they"
                        + " were killed, an administrator must complete the upgrade.",
                    RETRY_AFTER);
              }
              complete(upgrade, caller.principalId(), "a request has used a new feature");
            });
  }

  /** Returns the state of the upgrade. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public UpgradeStatus status(Caller caller) {
    access.requireAdministrator(caller, "node.list");
    return earlierOf(store.read())
        .map(this::observe)
        .map(
            upgrade ->
                new UpgradeStatus(
                    false,
                    upgrade.from().version(),
                    upgrade.withoutAStop(),
                    upgrade.silence().completesAt()))
        .orElse(UpgradeStatus.COMPLETE);
  }

  /** Locks no row of {@code node}, so that a frozen node does not delay the check. */
  private Optional<OpenUpgrade> checkSilence() {
    Optional<OpenUpgrade> open = earlierOf(store.lock()).map(this::observe);
    open.ifPresent(upgrade -> store.update(upgrade.from().lastMigration(), upgrade.silence()));
    return open;
  }

  private Optional<OpenUpgrade> lockForCompletion() {
    return earlierOf(store.lock())
        .map(from -> observe(from, store.lockNodesBefore(schema.lastMigration())));
  }

  private Optional<AdmittedBuild> earlierOf(List<AdmittedBuild> builds) {
    return builds.stream().findFirst().filter(b -> b.lastMigration() < schema.lastMigration());
  }

  private OpenUpgrade observe(AdmittedBuild from) {
    return observe(from, store.nodesBefore(schema.lastMigration()));
  }

  private OpenUpgrade observe(AdmittedBuild from, List<EarlierNode> nodes) {
    long heartbeats = nodes.stream().mapToLong(EarlierNode::heartbeat).sum();
    Instant now = store.databaseTime();
    HeartbeatSilence last = from.silence();
    return new OpenUpgrade(
        from,
        nodes,
        last == null ? HeartbeatSilence.begin(heartbeats, now) : last.check(heartbeats, now));
  }

  private void complete(OpenUpgrade upgrade, String principalId, String reason) {
    String version = upgrade.from().version();
    store.barBefore(schema.lastMigration());
    audit.record(AuditEntry.of(principalId, ACTION).withDetail("from " + version + ": " + reason));
    transaction.registerInterposedSynchronization(
        new AfterCommitAction(
            () ->
                LOG.infof(
                    "The upgrade is complete, because %s. Version %s cannot start on this database.",
                    reason, version)));
  }
}
