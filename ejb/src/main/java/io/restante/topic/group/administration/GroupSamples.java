package io.restante.topic.group.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.error.NotFoundException;
import io.restante.sample.SampledKind;
import io.restante.sample.Series;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.store.GroupStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.Set;

/** The samples of groups. Their lag is the stored number. */
@ApplicationScoped
public class GroupSamples implements SampledKind<GroupAddress> {
  static final int CODE = 5;

  private static final String COUNTERS =
      """
      SELECT p.group_id AS id, 0 AS sent, p.next_fence - 1 AS leased, p.finished_events AS finished,
          p.parked_events AS parked, %s AS stored, p.dead_letters AS dead, NULL AS oldest_seconds
        FROM topic_progress p FORCE INDEX (PRIMARY) JOIN topic_counter c ON c.topic_id = p.topic_id
      """
          .formatted(GroupSql.LAG);

  @Inject private GroupStore groups;
  @Inject private AccessControl access;

  @Override
  public int code() {
    return CODE;
  }

  @Override
  public String table() {
    return "topic_group";
  }

  @Override
  public String counters() {
    return COUNTERS;
  }

  @Override
  public Set<Series> series() {
    return EnumSet.of(Series.LEASED, Series.FINISHED, Series.PARKED, Series.STORED, Series.DEAD);
  }

  @Override
  public long require(Caller caller, GroupAddress address) {
    access.require(caller, Capability.GROUP_MANAGE, address);
    access.require(caller, Capability.TOPIC_READ, address.topic());
    return groups.find(address).orElseThrow(NotFoundException::new).id();
  }
}
