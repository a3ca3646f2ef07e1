package io.restante.topic.group.administration;

import io.restante.topic.GroupStart;
import io.restante.topic.GroupState;

/**
 * A request to move a group to another place.
 *
 * @param resume whether the group delivers events afterwards. Otherwise it is paused
 * @param dryRun true to compute the effect, and change nothing
 */
public record GroupSeek(
    GroupStart to, long expectedGeneration, boolean resume, boolean dryRun, GroupLoss loss) {
  /** The group after the request, and the effect of the seek. */
  public record Result(GroupState group, SeekEffect effect) {}
}
