package io.restante.node;

import io.restante.installation.RestoreDetector;
import io.restante.installation.upgrade.UpgradeService;
import io.restante.platform.database.MixedVersions;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Records that this node runs, and warns of conflicts with other nodes. The nodes continue to run.
 * But if two nodes have the same node identifier, the XA recovery of one can undo commits of the
 * other. If they have different encryption keys, they cannot read each other's bodies.
 */
@ApplicationScoped
public class NodeReporter {
  private static final Logger LOG = Logger.getLogger(NodeReporter.class);
  private static final int REPORTS_UNTIL_RESOLVED = 3;

  @Inject private ThisNode node;
  @Inject private NodeRegistry registry;
  @Inject private MixedVersions versions;
  @Inject private RestoreDetector restores;
  @Inject private UpgradeService upgrade;
  @Inject private TransactionRetry retry;

  /** Null until the first report. */
  private volatile List<String> conflicts;

  private volatile String identifierConflict;
  private int reportsWithoutConflict;

  @Produces
  MaintenanceTask task(NodeReporter reporter) {
    return MaintenanceTask.at("4/10", "report that this node runs", reporter::report)
        .urgent()
        .alsoInAPause();
  }

  void report() {
    List<String> known = conflicts();
    NodeRegistry.Report report = retry.call(() -> registry.report(conflicts == null));
    note(report.sameIdentifier());
    conflicts = Stream.concat(report.conflicts().stream(), identifierConflict().stream()).toList();
    conflicts.stream().filter(conflict -> !known.contains(conflict)).forEach(LOG::warn);
    versions.update(registry.earlierBuilds());
    restores.beat();
    registry.forgetOthers();
    retry.run(upgrade::completeIfDue);
  }

  /** Two nodes with one name share a row, so each sees the other only in some of its reports. */
  private synchronized void note(Optional<String> sameIdentifier) {
    if (sameIdentifier.isPresent()) {
      reportsWithoutConflict = 0;
      identifierConflict =
          "The running node %s has the transaction node identifier of this one, %s. Start each server with its own jboss.tx.node.id."
              .formatted(sameIdentifier.get(), node.identifier());
    } else if (identifierConflict != null && ++reportsWithoutConflict == REPORTS_UNTIL_RESOLVED) {
      identifierConflict = null;
    }
  }

  /** Returns a sentence with the remedy while another running node has this node identifier. */
  public Optional<String> identifierConflict() {
    return Optional.ofNullable(identifierConflict);
  }

  /** Returns a sentence for each conflict with another node that the last report found. */
  public List<String> conflicts() {
    return conflicts == null ? List.of() : conflicts;
  }
}
