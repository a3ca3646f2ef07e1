package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.ModelEvents.Event;
import io.restante.test.group.ModelEvents.Filter;
import io.restante.test.group.ModelGroup.Lease;
import io.restante.test.group.ModelGroup.Settings;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.harness.StoppedClock;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random operations on a topic with two groups, with a clock that the test moves. All answers,
 * deliveries and counters must be those of {@link ModelGroup}.
 */
@Tag("slow")
class GroupModelIT {

  private static final int STEPS = Soak.size(250, 3_000);
  private static final Duration LEASE = Duration.ofSeconds(10);

  private static final List<String> TYPES = List.of("added", "changed");
  private static final List<String> KEYS = Arrays.asList("a1", "a2", "b1", null);
  private static final List<Filter> FILTERS =
      List.of(
          new Filter(List.of(), List.of()),
          new Filter(List.of("added"), List.of()),
          new Filter(List.of(), List.of("a*")),
          new Filter(List.of("ch*", "removed"), List.of("b1", "a2")));

  private static TestDomain domain;

  @BeforeAll
  static void makeDomain() {
    domain = TestDomain.newDomain();
  }

  @AfterAll
  static void releaseClock() {
    StoppedClock.release();
  }

  @ParameterizedTest
  @CsvSource({
    "2, 100000, CONTINUE, false, 1",
    "2, 4, PAUSE, false, 2",
    "1, 100000, CONTINUE, true, 3",
    "2, 100000, BLOCK, true, 4"
  })
  void groupsBehaveLikeTheModel(
      int maxAttempts, int maxWindow, String parkedHead, boolean strict, long seed) {
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    StoppedClock.at(start);
    Run run =
        new Run(
            RestTopic.in(domain, Map.of()),
            new Settings(maxAttempts, maxWindow, parkedHead, strict),
            new Random(seed),
            start);
    for (int step = 0; step < STEPS; step++) {
      run.step();
    }
  }

  /** A group with its model, and all its deliveries. The test may settle them too late. */
  private record Pair(RestGroup real, ModelGroup model, List<Held> held) {}

  private record Held(Delivery delivery, Lease lease) {}

  private static final class Run {
    private final RestTopic realTopic;
    private final ModelEvents topic = new ModelEvents();
    private final Random random;
    private final List<Pair> groups;
    private final List<String> log = new ArrayList<>();
    private Instant now;

    /** The group of the present step. */
    private Pair group;

    Run(RestTopic realTopic, Settings settings, Random random, Instant now) {
      this.realTopic = realTopic;
      this.random = random;
      this.now = now;
      this.groups =
          Stream.of(FILTERS.get(0), FILTERS.get(1)).map(filter -> pair(settings, filter)).toList();
      this.group = groups.get(0);
    }

    private Pair pair(Settings settings, Filter filter) {
      Map<String, Object> fields =
          Map.of(
              "filter",
              filter.fields(),
              "maxAttempts",
              settings.maxAttempts(),
              "maxWindow",
              settings.maxWindow(),
              "parkedHead",
              settings.parkedHead(),
              "ordering",
              settings.strict() ? "STRICT_PER_KEY" : "COMPETING",
              "retryBaseMillis",
              ModelGroup.RETRY.toMillis());
      return new Pair(
          RestGroup.of(realTopic, fields),
          new ModelGroup(topic, settings, filter, now),
          new ArrayList<>());
    }

    void step() {
      group = any(groups);
      if (group.model().isPaused() && random.nextInt(4) == 0) {
        resume();
        redriveOrDiscard();
      }
      switch (random.nextInt(14)) {
        case 0, 1 -> publish();
        case 2, 3, 4 -> receive();
        case 5, 6, 7, 8, 9 -> settle();
        case 10 -> moveClock();
        case 11 -> replay();
        case 12 -> redriveOrDiscard();
        default -> administer();
      }
      groups.forEach(this::compare);
    }

    private void administer() {
      assertThat(group.real().check()).as("%s", log).isEmpty();
      switch (random.nextInt(8)) {
        case 0, 1, 2 -> purge();
        case 3 -> seek();
        case 4 -> changeFilter();
        case 5 -> pause();
        default -> redriveOrDiscard();
      }
    }

    private void publish() {
      List<Map<String, Object>> items = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        Map<String, Object> fields = new HashMap<>();
        int bytes = 10 + random.nextInt(50);
        topic.publish(any(TYPES), any(KEYS), bytes);
        Event event = topic.after(topic.last() - 1).findFirst().orElseThrow();
        fields.put("type", event.type());
        fields.put("key", event.key());
        fields.put("payload", RestTopic.payloadOf(bytes));
        items.add(realTopic.item("e" + event.position(), fields));
        log.add("publish " + event);
      }
      assertThat(RestTopic.statuses(realTopic.publishBatch(items))).containsOnly(201);
    }

    private void receive() {
      int most = 1 + random.nextInt(5);
      int bytes = random.nextInt(3) == 0 ? 60 + random.nextInt(60) : 1 << 20;
      Map<String, Object> fields =
          Map.of("maxEvents", most, "maxBytes", bytes, "leaseSeconds", LEASE.toSeconds());

      Reply reply = group.real().receive(fields);

      if (group.model().isPaused()) {
        requireSame("receive", reply, "DISPATCH_PAUSED");
        return;
      }
      List<Lease> wanted = group.model().receive(most, bytes, LEASE);
      log("receive " + most + " with " + bytes + " bytes: " + wanted);
      List<Delivery> deliveries = RestGroup.deliveries(reply);
      assertThat(deliveries)
          .extracting(Delivery::position)
          .as("%s", log)
          .isEqualTo(wanted.stream().map(Lease::position).toList());
      long lastFence = group.held().stream().mapToLong(h -> h.delivery().fence()).max().orElse(0);
      for (int i = 0; i < wanted.size(); i++) {
        Delivery delivery = deliveries.get(i);
        assertThat(delivery.eventId()).isEqualTo("e" + delivery.position());
        assertThat(delivery.attempt())
            .as("%s", log)
            .isEqualTo(group.model().attempts(delivery.position()));
        assertThat(delivery.fence()).as("%s", log).isGreaterThan(lastFence);
        group.held().add(new Held(delivery, wanted.get(i)));
      }
    }

    /** Settles a delivery, in some cases by an outdated token. */
    private void settle() {
      if (group.held().isEmpty()) {
        return;
      }
      List<Held> present =
          group.held().stream().filter(h -> group.model().isPresent(h.lease())).toList();
      Held held = any(present.isEmpty() || random.nextInt(5) == 0 ? group.held() : present);
      String how = any(List.of("ack", "ack", "ack", "ack", "nack", "nack", "renew", "release"));
      Map<String, ?> fields =
          how.equals("renew") ? Map.of("leaseSeconds", LEASE.toSeconds()) : Map.of();

      String result = group.real().result(how, held.delivery(), fields);

      String wanted = group.model().settle(how, held.lease(), LEASE);
      log(how + " " + held.lease() + ": " + wanted);
      if (wanted.equals("LEASE_EXPIRED")) {
        assertThat(result).as("%s", log).isIn("LEASE_EXPIRED", "STALE_LEASE");
      } else {
        assertThat(result).as("%s", log).isEqualTo(wanted);
      }
    }

    /**
     * Moves the clock. If the last lease of an event has expired, the event becomes a dead letter
     * by the task, also if the group is paused.
     */
    private void moveClock() {
      now = now.plusMillis(100L * (1 + random.nextInt(80)));
      StoppedClock.at(now);
      log.add("move the clock to " + now);
      Timers.trigger("park events without attempts left");
      groups.forEach(pair -> pair.model().moveClock(now));
    }

    /** Purges up to a position of which the model knows whether a group needs it. */
    private void purge() {
      boolean force = random.nextInt(3) == 0;
      long through = topic.first() - 1 + random.nextInt(5);
      List<ModelGroup> models = groups.stream().map(Pair::model).toList();
      if (models.stream()
          .anyMatch(m -> m.lowestCheckpoint() < through && through <= m.highestCheckpoint())) {
        return;
      }
      List<Pair> needing = groups.stream().filter(pair -> pair.model().needs(through)).toList();

      Reply reply = realTopic.purge(Map.of("through", through, "force", force));

      String allowed = force || needing.isEmpty() ? ModelGroup.OK : "RESOURCE_EXHAUSTED";
      boolean valid = through >= topic.first() && through <= topic.last();
      requireSame("purge " + through, reply, valid ? allowed : "VALIDATION_FAILED");
      if (reply.status() == 200) {
        topic.purge(through);
        needing.forEach(this::continueAfterLoss);
      }
    }

    /** A group that lost events delivers nothing until a seek. */
    private void continueAfterLoss(Pair pair) {
      assertThat(pair.real().idle().path("why").asText()).isEqualTo("HISTORY_LOST");
      requireSame(
          "receive",
          pair.real().receive(Map.of()),
          pair.model().isPaused() ? "DISPATCH_PAUSED" : "HISTORY_UNAVAILABLE");
      pair.real().seek("BEGINNING").expect(200);
      restart(pair, topic.first() - 1, pair.model().filter());
    }

    private void seek() {

      long after = Math.max(0, topic.first() - 3 + random.nextInt(20));
      Reply reply = group.real().seek(Map.of("after", after));

      String wanted = topic.placeAfter(after);
      requireSame("seek to " + after, reply, wanted);
      if (wanted.equals(ModelGroup.OK)) {
        restart(group, after, group.model().filter());
      }
    }

    /** Changes the filter. The group continues at its checkpoint, which the answer contains. */
    private void changeFilter() {
      Filter filter = any(FILTERS);
      if (filter.equals(group.model().filter())) {
        return;
      }
      group.real().pause().expect(200);

      Map<String, Object> fields =
          Map.of("filter", filter.fields(), "expectedGeneration", group.model().generation());
      JsonNode changed = group.real().put(fields).expect(200).json();

      long checkpoint = changed.path("checkpoint").asLong();
      log("change to " + filter + " at " + checkpoint);
      assertThat(changed.path("paused").asBoolean()).as("%s", log).isTrue();
      assertThat(checkpoint)
          .as("%s", log)
          .isBetween(group.model().lowestCheckpoint(), group.model().highestCheckpoint());
      restart(group, checkpoint, filter);
    }

    /** Compares the states of some events, and replays them. */
    private void replay() {
      long from = Math.max(topic.first(), group.model().lowestIssued() + 1 - random.nextInt(12));
      for (long position = from; position <= Math.min(from + 2, topic.last()); position++) {
        log("replay " + position);
        String state = group.model().state(position);
        assertThat(group.real().event(position).text("state"))
            .as("%s", log)
            .isIn(state == null ? List.of("NEW", "FILTERED") : List.of(state));
        Reply reply = group.real().replay(Map.of("positions", List.of(position)));
        assertThat(reply.text(reply.status() == 200 ? "replayed" : "code"))
            .as("%s", log)
            .isEqualTo(group.model().replay(position));
      }
    }

    private void restart(Pair pair, long checkpoint, Filter filter) {
      pair.real().resume().expect(200);
      pair.model().restart(checkpoint, filter);
      assertThat(pair.model().resume()).isEqualTo(ModelGroup.OK);
    }

    private void pause() {
      group.real().pause().expect(200);
      group.model().pause();
      log("pause");
    }

    private void resume() {
      requireSame("resume", group.real().resume(), group.model().resume());
    }

    private void redriveOrDiscard() {
      List<Long> redrivable = group.model().deadLetters();
      if (redrivable.isEmpty() || random.nextInt(3) == 0) {
        discardAll(group);
      } else {
        long position = any(redrivable);
        log("redrive " + position);
        Reply reply = group.real().redrive(Map.of("positions", List.of(position)));
        assertThat(reply.expect(200).json().path("redriven").asInt()).as("%s", log).isEqualTo(1);
        group.model().redrive(position);
      }
    }

    private void discardAll(Pair pair) {
      List<Long> positions = pair.model().deadLetters();
      if (!positions.isEmpty()) {
        log.add("discard " + positions + " of " + pair.real().name());
        Reply reply = pair.real().discard(Map.of("positions", positions));
        assertThat(reply.expect(200).json().path("discarded").asInt())
            .as("%s", log)
            .isEqualTo(positions.size());
        pair.model().discard(positions);
      }
    }

    private void compare(Pair pair) {
      ModelGroup model = pair.model();
      JsonNode state = pair.real().get().expect(200).json();
      long checkpoint = state.path("checkpoint").asLong(-1);
      assertThat(checkpoint)
          .as("checkpoint %s", log)
          .isBetween(model.lowestCheckpoint(), model.highestCheckpoint());
      assertThat(state.path("issued").asLong(-1))
          .as("issued %s", log)
          .isBetween(model.lowestIssued(), model.highestIssued());
      assertThat(
              List.of(
                  state.path("unfinished").asInt(-1),
                  state.path("deadLetters").asInt(-1),
                  state.path("generation").asInt(),
                  state.path("paused").asBoolean(),
                  state.path("lag").path("events").asLong(-1),
                  state.path("lag").path("bytes").asLong(-1)))
          .as("%s %s", pair.real().name(), log)
          .isEqualTo(
              List.of(
                  model.rows(),
                  model.allDeadLetters(),
                  model.generation(),
                  model.isPaused(),
                  model.unfinished() + topic.last() - state.path("issued").asLong(),
                  topic.after(checkpoint).mapToLong(Event::bytes).sum()));
    }

    private void requireSame(String what, Reply reply, String wanted) {
      log(what + ": " + wanted);
      assertThat(reply.status() < 300 ? ModelGroup.OK : reply.code())
          .as("%s", log)
          .isEqualTo(wanted);
    }

    private void log(String what) {
      log.add(group.real().name() + " " + what);
    }

    private <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
