package io.restante.installation.upgrade;

import io.restante.platform.database.MixedVersions;
import java.time.Duration;
import java.time.Instant;

/**
 * Measures how long no node of an earlier build has reported. All times are those of the database.
 *
 * <p>It looks only at whether the heartbeats change, so the clocks of the earlier nodes do not
 * matter. The time between two checks counts only if it is short. After a longer time, the database
 * may have been unavailable, and a running node could not have reported.
 *
 * @param heartbeats a checksum of the heartbeats at the last check
 * @param since when the checksum last changed, plus the time that does not count
 */
record HeartbeatSilence(long heartbeats, Instant since, Instant checkedAt) {
  /** The time in which an operator can go back. */
  static final Duration UNTIL_COMPLETION = Duration.ofHours(1);

  static HeartbeatSilence begin(long heartbeats, Instant now) {
    return new HeartbeatSilence(heartbeats, now, now);
  }

  HeartbeatSilence check(long currentHeartbeats, Instant now) {
    if (currentHeartbeats != heartbeats) {
      return begin(currentHeartbeats, now);
    }
    Duration gap = Duration.between(checkedAt, now);
    boolean counts = !gap.isNegative() && gap.compareTo(MixedVersions.NODE_TIMEOUT) <= 0;
    return new HeartbeatSilence(heartbeats, counts ? since : since.plus(gap), now);
  }

  /** Returns when the upgrade completes if the silence lasts. */
  Instant completesAt() {
    return since.plus(UNTIL_COMPLETION);
  }

  boolean hasLasted(Duration duration) {
    return !since.plus(duration).isAfter(checkedAt);
  }
}
