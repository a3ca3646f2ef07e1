package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.request.Rows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events of one receive share a row, until they are settled in different ways. */
@ExtendWith(OwnResources.class)
record EventRangesIT(RestGroup group) {
  private static final int PAGE = 100;

  private Reply page(Map<String, ?> fields) {
    group.publish(IntStream.rangeClosed(1, PAGE).mapToObj(i -> "e" + i).toArray(String[]::new));
    Map<String, Object> request = new HashMap<>(fields);
    request.put("maxEvents", PAGE);
    return group.receive(request).expect(200);
  }

  private long settle(String how, Reply page) {
    return group
        .caller()
        .post(group.path() + "/deliveries/" + how, Map.of("pageToken", page.text("pageToken")))
        .expect(200)
        .json()
        .path("settled")
        .asLong();
  }

  private void requireRows(long rows, long unfinished) {
    assertThat(
            Rows.count(
                "SELECT COUNT(*) FROM topic_delivery d JOIN topic_group g ON g.id = d.group_id WHERE g.name = ?",
                group.name()))
        .isEqualTo(rows);
    assertThat(group.counter("unfinished")).isEqualTo(unfinished);
    assertThat(group.check()).isEmpty();
  }

  @Test
  void pageKeepsOneRowWhileItIsSettledAsAWhole() {
    Reply first = page(Map.of("requestId", "first"));
    requireRows(1, PAGE);
    assertThat(group.event(57).expect(200).text("state")).isEqualTo("LEASED");
    assertThat(
            RestGroup.ids(
                RestGroup.deliveries(
                    group.receive(Map.of("maxEvents", PAGE, "requestId", "first")))))
        .isEqualTo(RestGroup.ids(RestGroup.deliveries(first)));
    assertThat(settle("renew", first)).isEqualTo(PAGE);
    assertThat(settle("release", first)).isEqualTo(PAGE);
    Reply second = group.receive(Map.of("maxEvents", PAGE));
    requireRows(1, PAGE);

    assertThat(settle("ack", first)).isZero();
    assertThat(settle("ack", second)).isEqualTo(PAGE);

    requireRows(0, 0);
    assertThat(group.counter("checkpoint")).isEqualTo(PAGE);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 56, PAGE - 1})
  void eventThatIsSettledAloneSplitsTheRow(int index) {
    Reply page = page(Map.of());
    Delivery one = RestGroup.deliveries(page).get(index);

    assertThat(group.result("ack", one)).isEqualTo("ACKED");

    requireRows(PAGE - 1, PAGE - 1);
    assertThat(group.counter("checkpoint")).isEqualTo(index == 0 ? 1 : 0);
    assertThat(group.result("ack", one)).isEqualTo("STALE_LEASE");
    assertThat(settle("ack", page)).isEqualTo(PAGE - 1);
    requireRows(0, 0);
  }

  @Test
  void partOfAReleasedPageIsLeasedAgainInOrder() {
    settle("release", page(Map.of()));

    assertThat(RestGroup.ids(group.lease(3))).containsExactly("e1", "e2", "e3");
    requireRows(1 + PAGE - 3, PAGE);
    assertThat(group.consume(PAGE)).hasSize(PAGE - 3).startsWith("e4").endsWith("e100");
    requireRows(1, 3);
  }

  @Test
  void replayLeavesOutTheEventsOfARow() {
    page(Map.of());

    group.replay(Map.of("positions", List.of(2, 57, PAGE))).expect(200);

    requireRows(1, PAGE);
  }

  @Test
  void eventsThatHoldKeysHaveTheirOwnRows() {
    RestGroup strict = RestGroup.of(group.topic(), Map.of("ordering", "STRICT_PER_KEY"));
    strict.publishWithKeys("a1", "b1", "c1");

    assertThat(strict.lease(PAGE)).hasSize(3);

    new EventRangesIT(strict).requireRows(3, 3);
  }
}
