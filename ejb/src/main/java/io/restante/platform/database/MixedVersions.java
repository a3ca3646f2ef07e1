package io.restante.platform.database;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Tracks the running nodes of earlier builds during a rolling upgrade, for the log and the
 * readiness check.
 *
 * <p>Each report of this node updates the list: before the node serves, and then every ten seconds.
 * So a request takes no lock and no connection here.
 */
@ApplicationScoped
public class MixedVersions {
  /** A node counts as running for this time after its last report. */
  public static final Duration NODE_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = Logger.getLogger("io.restante.database.MixedVersions");

  /**
   * The build of a node.
   *
   * @param lastMigration the number of the last migration that the build has
   */
  public record NodeBuild(String node, String version, int lastMigration) {}

  private volatile List<NodeBuild> earlier = List.of();

  /** Replaces the running nodes that lack a migration of this build. */
  public void update(List<NodeBuild> nodes) {
    if (nodes.equals(earlier)) {
      return;
    }
    earlier = List.copyOf(nodes);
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
}
