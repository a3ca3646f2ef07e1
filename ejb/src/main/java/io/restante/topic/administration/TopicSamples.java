package io.restante.topic.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.error.NotFoundException;
import io.restante.sample.SampledKind;
import io.restante.sample.Series;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.TopicStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.Set;

/** The samples of topics. An event is finished when it is removed. */
@ApplicationScoped
public class TopicSamples implements SampledKind<TopicAddress> {
  private static final int CODE = 4;

  private static final String COUNTERS =
      """
      SELECT c.topic_id AS id, c.total_events AS sent, 0 AS leased, NULL AS finished, 0 AS parked,
          c.total_events - c.removed_events AS stored, 0 AS dead, NULL AS oldest_seconds
        FROM topic_counter c FORCE INDEX (PRIMARY)
      """;

  @Inject private TopicStore topics;
  @Inject private AccessControl access;

  @Override
  public int code() {
    return CODE;
  }

  @Override
  public String table() {
    return "topic";
  }

  @Override
  public String counters() {
    return COUNTERS;
  }

  @Override
  public Set<Series> series() {
    return EnumSet.of(Series.SENT, Series.FINISHED, Series.STORED);
  }

  @Override
  public long require(Caller caller, TopicAddress address) {
    access.requireEither(caller, Capability.TOPIC_READ, Capability.TOPIC_MANAGE, address);
    return topics.find(address).orElseThrow(NotFoundException::new).id();
  }
}
