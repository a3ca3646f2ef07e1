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
import org.jboss.logging.Logger;

/**
 * Records that this node runs, and warns of conflicts with other nodes. The nodes continue to run.
 * But if two nodes have the same name, the recovery of transactions can fail. If they have
 * different encryption keys, they cannot read each other's bodies.
 */
@ApplicationScoped
public class NodeReporter {
  private static final Logger LOG = Logger.getLogger(NodeReporter.class);

  @Inject private NodeRegistry registry;
  @Inject private MixedVersions versions;
  @Inject private RestoreDetector restores;
  @Inject private UpgradeService upgrade;
  @Inject private TransactionRetry retry;

  /** Null until the first report. */
  private volatile List<String> conflicts;

  @Produces
  MaintenanceTask task(NodeReporter reporter) {
    return MaintenanceTask.at("4/10", "report that this node runs", reporter::report)
        .urgent()
        .alsoInAPause();
  }

  void report() {
    List<String> known = conflicts();
    conflicts = retry.call(() -> registry.report(conflicts == null));
    conflicts.stream().filter(conflict -> !known.contains(conflict)).forEach(LOG::warn);
    versions.update(registry.earlierBuilds());
    restores.beat();
    registry.forgetOthers();
    retry.run(upgrade::completeIfDue);
  }

  /** Returns a sentence for each conflict with another node that the last report found. */
  public List<String> conflicts() {
    return conflicts == null ? List.of() : conflicts;
  }
}
