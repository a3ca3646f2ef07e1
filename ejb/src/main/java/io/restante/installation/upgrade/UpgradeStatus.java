package io.restante.installation.upgrade;

import java.time.Instant;
import java.util.List;

/**
 * Tells an operator whether the way back to an earlier build is open.
 *
 * @param earlierVersion the earliest version that can start, or null if the upgrade is complete
 * @param earlierNodes the nodes of earlier builds that have not reported a stop
 * @param completesAt when the upgrade completes if no such node reports again, or null
 */
public record UpgradeStatus(
    boolean complete, String earlierVersion, List<String> earlierNodes, Instant completesAt) {
  static final UpgradeStatus COMPLETE = new UpgradeStatus(true, null, List.of(), null);
}
