package io.restante.platform.database;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Tracks the running nodes of earlier builds during a rolling upgrade. A feature that stores a form
 * which they cannot read calls {@link #require} before it writes.
 *
 * <p>Each report of this node updates the list: before the node serves, and then every ten seconds.
 * So a request takes no lock and no connection here.
 */
@ApplicationScoped
public class MixedVersions {
  /** A node counts as running for this time after its last report. */
  public static final Duration NODE_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = Logger.getLogger("io.restante.database.MixedVersions");
  private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

  /**
   * The build of a node.
   *
   * @param lastMigration the number of the last migration that the build has
   */
  public record NodeBuild(String node, String version, int lastMigration) {}

  private final Set<String> loggedFeatures = ConcurrentHashMap.newKeySet();
  private volatile List<NodeBuild> earlier = List.of();

  /** Replaces the running nodes that lack a migration of this build. */
  public void update(List<NodeBuild> nodes) {
    if (nodes.equals(earlier)) {
      return;
    }
    earlier = List.copyOf(nodes);
    loggedFeatures.clear();
    if (nodes.isEmpty()) {
      LOG.info("No node runs an earlier build now.");
    }
    for (NodeBuild build : nodes) {
      LOG.infof(
          "The node %s runs an earlier build: version %s, migration %d.",
          build.node(), build.version(), build.lastMigration());
    }
  }

  public List<NodeBuild> earlierNodes() {
    return earlier;
  }

  /** Returns true if each running node has a migration. */
  public boolean allHave(int migration) {
    return earlier.stream().allMatch(build -> build.lastMigration() >= migration);
  }

  /**
   * Requires that each running node has a migration.
   *
   * @param feature the subject of a sentence, such as "Text bodies"
   * @throws RestanteException UNAVAILABLE if a node lacks it. Only the log names the node
   */
  public void require(int migration, String feature) {
    List<String> without =
        earlier.stream()
            .filter(build -> build.lastMigration() < migration)
            .map(NodeBuild::node)
            .toList();
    if (without.isEmpty()) {
      return;
    }
    if (loggedFeatures.add(feature)) {
      LOG.warnf(
          "%s cannot be used until these nodes are upgraded or stopped: %s.",
          feature, String.join(", ", without));
    }
    throw new RestanteException(
        ErrorCode.UNAVAILABLE,
        feature
            + " cannot be used while a node runs an earlier build. Nothing was changed. Try again"
            + " after all nodes are upgraded.",
        RETRY_AFTER);
  }
}
