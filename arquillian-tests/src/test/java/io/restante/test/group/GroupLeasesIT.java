package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.LeaseContract;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.topic.RestTopic;
import java.util.Map;

/** The groups of a test share one topic, so a token is also tried at another group of its topic. */
class GroupLeasesIT extends LeaseContract<RestGroup, Delivery> {

  private final RestTopic topic = RestTopic.in(domain, Map.of());

  @Override
  protected RestGroup create() {
    return RestGroup.of(topic, Map.of());
  }

  /** An event that the topic has already is a duplicate, and is stored once. */
  @Override
  protected void send(RestGroup group, String... ids) {
    for (String id : ids) {
      assertThat(topic.publish(id).status()).isIn(200, 201);
    }
  }

  @Override
  protected String limitField() {
    return "maxEvents";
  }

  @Override
  protected TestDomain.Grant consumeAll() {
    return domain.grant("group:consume", "topics/*");
  }

  @Override
  protected long unfinished(RestGroup group) {
    return group.counter("unfinished");
  }

  @Override
  protected String stateOfFirst(RestGroup group) {
    return group.event(1).expect(200).text("state");
  }

  @Override
  protected void requireFirstAcknowledged(RestGroup group) {
    assertThat(group.counter("checkpoint")).isEqualTo(1);
  }

  @Override
  protected void requireConsistent(RestGroup group) {
    assertThat(group.check()).isEmpty();
  }
}
