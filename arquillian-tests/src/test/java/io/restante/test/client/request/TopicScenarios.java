package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.GroupRequests;
import io.restante.client.request.ItemResult;
import io.restante.client.request.TopicRequests;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.QueueOrdering;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;
import io.restante.queue.Settlement;
import io.restante.test.fixture.TestDomain;
import io.restante.topic.EventFilter;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.EventStatus;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupStart;
import io.restante.topic.GroupState;
import io.restante.topic.Idle;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.ParkedEvent;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import io.restante.topic.TopicState;
import io.restante.topic.WhenFull;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Calls each route of topics and groups, for {@link EveryRouteIT}. */
public record TopicScenarios(RestanteClient client, TestDomain fixture) {
  public Stream<Executable> all() {
    return Stream.of(this::manage, this::readAndStream, this::manageGroup, this::consume);
  }

  private void manage() {
    TopicRequests topics = client.topics();
    TopicAddress topic = new TopicAddress(fixture.domain(), "managed");
    TopicSettings settings =
        new TopicSettings(
            10, 20_000, 3_000, WhenFull.DROP_OLDEST, 4_000, 5_000, 6, true, List.of("region"));
    assertThat(topics.put(topic, settings).settings()).isEqualTo(settings);
    topics.publish(OutgoingEvent.of(topic, "e1", "t", "k", "1"));
    topics.purge(topic, JsonObject.of("through", 1));
    assertThat(topics.latest(topic)).extracting(PublishedEvent::eventId).containsExactly("e1");
    topics.publish(OutgoingEvent.of(topic, "e2", "t", "other", "1"));
    assertThat(topics.latest(topic).where("withRetained", true))
        .extracting(PublishedEvent::eventId)
        .containsExactly("e1", "e2");
    topics.deleteLatest(topic, "k");
    assertThat(topics.pause(topic).paused()).isTrue();
    assertThat(topics.list(fixture.domain()).where("state", "PAUSED"))
        .extracting(TopicState::address)
        .containsExactly(topic);
    assertThat(topics.resume(topic).paused()).isFalse();
    topics.delete(topic, true);
    assertThat(topics.find(topic)).isEmpty();
  }

  private void readAndStream() {
    TopicRequests topics = client.topics();
    TopicAddress topic = withThreeEvents("read");
    EventPage page = topics.read(topic, new EventQuery(1L, null, null, null, 1, 1L), Duration.ZERO);
    assertThat(page)
        .isEqualTo(
            new EventPage(List.of(topics.findEvent(topic, 2).orElseThrow()), 2, true, 1, 3, 1));
    assertThat(
            topics.read(topic, new EventQuery(null, null, "other", null, 1, null), Duration.ZERO))
        .isEqualTo(new EventPage(List.of(), 3, false, 1, 3, 1));

    List<PublishedEvent> streamed = new ArrayList<>();
    EventQuery rest =
        topics.stream(
            topic, EventQuery.first(), event -> streamed.add(event) && event.position() < 2);
    assertThat(rest.after()).isEqualTo(2);
    topics.stream(topic, rest, event -> !streamed.add(event));
    assertThat(streamed).isEqualTo(topics.read(topic, EventQuery.first(), Duration.ZERO).events());
  }

  private void manageGroup() {
    GroupRequests groups = client.groups();
    GroupAddress group = new GroupAddress(withThreeEvents("grouped"), "g");
    GroupSettings settings =
        new GroupSettings(
            new EventFilter(List.of("t"), List.of("e*"), Map.of("region", List.of("eu")), null),
            QueueOrdering.STRICT_PER_KEY,
            ParkedEvent.BLOCK,
            100,
            20,
            3,
            40,
            new RetryPolicy(500, 600, 1.5, RetryJitter.NONE),
            null);
    GroupState created = groups.put(group, settings, GroupStart.END);
    assertThat(groups.consumers(group).number("waitingReceives")).isZero();
    assertThat(created.settings()).isEqualTo(settings);
    assertThat(created.checkpoint()).isEqualTo(3);
    assertThat(groups.seek(group, new GroupStart(false, 1L, null, null), 1, false).checkpoint())
        .isEqualTo(1);
    assertThat(groups.resume(group).paused()).isFalse();
    assertThat(groups.pause(group).paused()).isTrue();
    assertThat(groups.list(group.topic())).extracting(GroupState::address).containsExactly(group);
    assertThat(groups.find(group).orElseThrow().idle().why()).isEqualTo(Idle.Why.PAUSED);
    groups.delete(group);
  }

  private void consume() {
    GroupRequests groups = client.groups();
    GroupAddress group = new GroupAddress(withThreeEvents("consumed"), "g");
    groups.put(group, GroupSettings.DEFAULT, GroupStart.BEGINNING);
    List<DeliverySettlement> leases =
        groups.receive(group, ReceiveRequest.of(3), Duration.ZERO).stream()
            .map(
                delivery ->
                    new DeliverySettlement(delivery.token(), Duration.ofMinutes(2), "BROKEN", true))
            .toList();
    assertThat(groups.settle(group, Settlement.RENEW, leases))
        .extracting(ItemResult::value)
        .containsOnly(MessageState.LEASED);
    groups.settle(group, Settlement.ACK, leases.get(0));
    groups.settle(group, Settlement.NACK, leases.get(1));
    groups.settle(group, Settlement.RELEASE, leases.get(2));
    assertThat(groups.findEvent(group, 2).orElseThrow().state())
        .isEqualTo(EventStatus.EventState.DEAD_LETTERED);
    assertThat(groups.deadLetters(group)).hasSize(1);
    assertThat(
            groups
                .discard(group, JsonObject.of("reason", "OTHER").with("max", 1))
                .number("discarded"))
        .isZero();
    assertThat(groups.redrive(group, JsonObject.of("positions", List.of(2))).number("redriven"))
        .isEqualTo(1);
    assertThat(groups.replay(group, JsonObject.of("positions", List.of(1))).number("replayed"))
        .isEqualTo(1);
  }

  /** The payloads are long, so that a stream splits them. */
  private TopicAddress withThreeEvents(String name) {
    TopicAddress topic = new TopicAddress(fixture.domain(), name);
    String payload = '"' + "€".repeat(20_000) + '"';
    client.topics().put(topic, JsonObject.of("filterHeaders", List.of("region")));
    client
        .topics()
        .publish(
            Stream.of("e1", "e2", "e3")
                .map(id -> OutgoingEvent.of(topic, id, "t", id, payload))
                .toList());
    return topic;
  }
}
