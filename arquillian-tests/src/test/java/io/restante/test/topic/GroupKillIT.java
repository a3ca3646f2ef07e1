package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.durability.Retries;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.topic.Publisher.Published;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The node and its database are killed while 16 clients publish and 20 groups consume, with purges
 * and seeks. Afterwards, each group has acknowledged each event that it selects exactly once. With
 * {@code -Psoak}, the test kills each of them ten times.
 */
@OnFaultServer
class GroupKillIT {

  private static final int PUBLISHERS = 16;
  private static final int GROUPS = 20;
  private static final int KILLS = Soak.size(2, 20);

  /** Each round raises the limit of the topic by this number, so that the groups can keep up. */
  private static final int EVENTS = 250;

  private static final Duration LIMIT = Duration.ofMinutes(4);

  private final OwnServer own = FaultServer.running();
  private final RestTopic topic =
      RestTopic.in(TestDomain.newDomain(own.admin(0)), Map.of("maxEvents", EVENTS));
  private final List<Consumers> groups =
      IntStream.range(0, GROUPS).mapToObj(Consumers::new).toList();
  private final Consumers stuck = groups.get(4);
  private final Consumers paused = groups.get(1);
  private final Consumers moved = groups.get(2);
  private final List<Published> published = Collections.synchronizedList(new ArrayList<>());
  private final CountDownLatch publishers = new CountDownLatch(PUBLISHERS);

  private volatile boolean publishing = true;
  private volatile boolean consuming = true;

  @Test
  void eachGroupFinishesEachOfItsEventsOnce() throws SQLException {
    List<Callable<Object>> works = new ArrayList<>();
    IntStream.range(0, PUBLISHERS)
        .forEach(number -> works.add(Executors.callable(() -> publish(number))));
    groups.forEach(
        group -> works.addAll(Collections.nCopies(2, Executors.callable(group::consume))));
    works.add(Executors.callable(this::administer));

    Together.call(works);

    assertThat(published.stream().map(Published::position).sorted())
        .isEqualTo(LongStream.rangeClosed(1, topic.counter("lastPosition")).boxed().toList());
    groups.forEach(Consumers::requireFinished);
    assertThat(stuck.group.check()).isEmpty();
    assertThat(topic.counter("firstPosition")).isGreaterThan(1);
    try (Connection database = own.openDatabase()) {
      TopicRows.requireRight(topic, database);
    }
  }

  private void publish(int number) {
    published.addAll(new PatientPublisher(topic, number).publishWhile(() -> publishing));
    publishers.countDown();
  }

  private void administer() {
    try {
      for (int round = 1; round <= KILLS; round++) {
        disturb(round);
      }
      publishing = false;
      topic.put(Map.of("maxEvents", 1_000_000)).expect(200);
      await().atMost(LIMIT).until(() -> publishers.getCount() == 0);
      awaitCheckpoints(topic.counter("lastPosition"));
    } finally {
      publishing = false;
      consuming = false;
    }
  }

  private void disturb(int round) {
    long through = topic.counter("firstPosition") + 20;
    awaitCheckpoints(through);
    topic.purge(through).expect(200);
    paused.group.pause().expect(200);
    stuck.ignoresFirstPublisher = true;
    moved.group.seek("BEGINNING").expect(200);
    moved.group.resume().expect(200);
    long last = topic.counter("lastPosition");
    topic.put(Map.of("maxEvents", EVENTS * (round + 1))).expect(200);
    await().atMost(LIMIT).until(() -> topic.counter("lastPosition") > last + EVENTS / 5);
    if (round % 2 == 0) {
      own.node(0).kill();
      own.node(0).start();
    } else {
      own.database().kill();
      own.database().start();
    }
    own.node(0).awaitReady();
    PatientPublisher.repeat(paused.group::resume);
    stuck.ignoresFirstPublisher = false;
    awaitCheckpoints(last);
  }

  private void awaitCheckpoints(long position) {
    for (Consumers each : groups) {
      Retries.until(each.group::get, state -> state.json().path("checkpoint").asLong() >= position);
    }
  }

  /**
   * A group and all that its consumers have seen. The id of an event begins with the number in its
   * key.
   */
  private final class Consumers {

    private final boolean strict;
    private final String keys;
    private final RestGroup group;
    private final Set<Published> received = Collections.synchronizedSet(new LinkedHashSet<>());
    private final List<Long> acknowledged = Collections.synchronizedList(new ArrayList<>());
    private volatile boolean ignoresFirstPublisher;

    private Consumers(int number) {
      strict = number % 4 == 0;
      keys = number % 3 == 0 ? "1" : "";
      group =
          RestGroup.of(
              topic,
              Map.of(
                  "ordering",
                  strict ? "STRICT_PER_KEY" : "COMPETING",
                  "filter",
                  keys.isEmpty() ? Map.of() : Map.of("keys", List.of("k" + keys + "*")),
                  "maxAttempts",
                  1_000));
    }

    private void consume() {
      while (consuming) {
        List<Delivery> page =
            RestGroup.deliveries(
                PatientPublisher.repeat(
                    () ->
                        group.receive(
                            Map.of("maxEvents", 50, "leaseSeconds", 5, "waitSeconds", 1))));
        page.forEach(event -> received.add(new Published(event.eventId(), event.position())));
        acknowledge(
            page.stream()
                .filter(event -> !(ignoresFirstPublisher && event.eventId().startsWith("0-")))
                .toArray(Delivery[]::new));
      }
    }

    private void acknowledge(Delivery[] page) {
      if (page.length > 0) {
        RestGroup retried = group.as(group.caller().withKey(UUID.randomUUID().toString()));
        List<String> results =
            RestGroup.results(PatientPublisher.repeat(() -> retried.settle("ack", page)));
        IntStream.range(0, page.length)
            .filter(i -> results.get(i).equals("ACKED"))
            .forEach(i -> acknowledged.add(page[i].position()));
      }
    }

    private void requireFinished() {
      Collection<Long> finished = this == moved ? Set.copyOf(acknowledged) : acknowledged;
      assertThat(finished.stream().sorted())
          .isEqualTo(
              published.stream()
                  .filter(event -> event.eventId().startsWith(keys))
                  .map(Published::position)
                  .sorted()
                  .toList());
      assertThat(group.counter("unfinished")).isZero();
      if (strict) {
        received.stream()
            .collect(Collectors.groupingBy(event -> event.eventId().replaceFirst("-.*", "")))
            .values()
            .forEach(ofKey -> assertThat(ofKey).extracting(Published::position).isSorted());
      }
    }
  }
}
