package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.harness.StoppedClock;
import io.restante.test.topic.ModelTopic.Content;
import io.restante.test.topic.ModelTopic.Event;
import io.restante.test.topic.ModelTopic.Expected;
import io.restante.test.topic.ModelTopic.Settings;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random operations on a topic, with a clock that the test moves. All answers, events and counters
 * must be those of {@link ModelTopic}.
 */
@Tag("slow")
class TopicModelIT {

  private static final int STEPS = Soak.size(200, 2_000);

  /** The largest event in bytes. */
  private static final int LARGEST = 70;

  private static final List<String> TYPES = List.of("added", "changed");
  private static final List<String> KEYS = Arrays.asList("a", "b", "c", null);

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
    "8,    100000, false, 0,  false, 1",
    "1000, 400,    false, 60, false, 2",
    "30,   100000, true,  0,  false, 3",
    "1000, 900,    true,  90, false, 4",
    "1000, 700,    true,  90, true,  5"
  })
  void topicBehavesLikeTheModel(
      int maxEvents,
      int maxBytes,
      boolean dropsOldest,
      int retainSeconds,
      boolean latestPerKey,
      long seed) {
    Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    StoppedClock.at(start);
    Settings settings =
        new Settings(maxEvents, maxBytes, LARGEST, dropsOldest, retainSeconds, latestPerKey);
    RestTopic topic = RestTopic.in(domain, Run.fields(settings));
    ModelTopic model = new ModelTopic(settings, start, () -> topic.counter("firstPosition"));
    Run run = new Run(topic, model, new Random(seed), start);
    for (int step = 0; step < STEPS; step++) {
      run.step();
    }
    run.compareAll();
    TopicRows.requireRight(topic);
  }

  private static final class Run {
    private final RestTopic topic;
    private final ModelTopic model;
    private final Random random;
    private final List<String> log = new ArrayList<>();
    private Instant now;
    private int published;

    Run(RestTopic topic, ModelTopic model, Random random, Instant now) {
      this.topic = topic;
      this.model = model;
      this.random = random;
      this.now = now;
    }

    static Map<String, Object> fields(Settings settings) {
      return Map.of(
          "maxEvents",
          settings.maxEvents(),
          "maxBytes",
          settings.maxBytes(),
          "payloadLimitBytes",
          settings.payloadLimit(),
          "whenFull",
          settings.dropsOldest() ? "DROP_OLDEST" : "REFUSE",
          "retainSeconds",
          settings.retainSeconds(),
          "latestPerKey",
          settings.latestPerKey());
    }

    void step() {
      switch (random.nextInt(18)) {
        case 0, 1, 2, 3, 4 -> publish();
        case 5 -> publishBatch();
        case 6 -> repeat();
        case 7 -> purge();
        case 8, 9 -> readPage();
        case 10 -> readOne();
        case 11 -> readFromATime();
        case 12 -> moveClock();
        case 13 -> change();
        case 14 -> pauseOrResume(!model.isPaused());
        default -> pauseOrResume(false);
      }
      compareCounters();
    }

    private void publish() {
      Content content = content();
      Long keyPosition = null;
      if (content.key() != null && random.nextInt(3) == 0) {
        keyPosition = model.keyPosition(content.key()) + (random.nextInt(4) == 0 ? 1 : 0);
      }
      Integer generation = random.nextInt(4) == 0 ? 1 + random.nextInt(2) : null;
      publish(newId(), content, new Expected(keyPosition, generation));
    }

    /** Publishes an earlier event again, or another one with its id. */
    private void repeat() {
      if (model.lastPosition() > 0) {
        String id = any(model.ids());
        Content content = random.nextBoolean() ? model.event(id).content() : content();
        publish(id, content, Expected.NOTHING);
      }
    }

    private void publish(String id, Content content, Expected expected) {
      Map<String, Object> fields = fields(content);
      put(fields, "expectedKeyPosition", expected.keyPosition());
      put(fields, "expectedGeneration", expected.generation());

      Reply reply = topic.publish(id, fields);

      String wanted = model.publish(id, content, expected);
      log.add("publish " + id + " " + content + " " + expected + " " + wanted);
      assertThat(result(reply.status(), reply.code())).as("%s", log).isEqualTo(wanted);
      if (reply.status() < 300) {
        requirePublished(reply.json(), model.event(id));
      }
    }

    /** Publishes a batch. The model knows the result only if a full topic refuses events. */
    private void publishBatch() {
      if (model.isPaused() || model.settings().dropsOldest()) {
        return;
      }
      Map<String, Content> batch = new LinkedHashMap<>();
      List<Map<String, Object>> items = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        String id = newId();
        batch.put(id, content());
        items.add(topic.item(id, fields(batch.get(id))));
      }

      JsonNode answers = topic.publishBatch(items).expect(200).json().path("items");

      List<String> wanted = model.publishBatch(batch);
      log.add("publish " + batch + " " + wanted);
      assertThat(answers)
          .extracting(
              answer ->
                  result(
                      answer.path("status").asInt(), answer.path("problem").path("code").asText()))
          .as("%s", log)
          .isEqualTo(wanted);
      for (JsonNode answer : answers) {
        if (answer.path("status").asInt() == 201) {
          requirePublished(answer, model.event(answer.path("eventId").asText()));
        }
      }
    }

    private void requirePublished(JsonNode answer, Event event) {
      assertThat(answer.path("position").asLong()).as("%s", log).isEqualTo(event.position());
      assertThat(Instant.parse(answer.path("publishedAt").asText()))
          .as("%s", log)
          .isEqualTo(event.publishedAt());
    }

    private void purge() {
      long through = model.firstPosition() - 1 + random.nextInt(5);
      long eventsBefore = model.retained().size();
      long bytesBefore = model.storedBytes();

      Reply reply = topic.purge(through);

      boolean valid = model.purge(through);
      log.add("purge " + through + " " + valid);
      assertThat(reply.status()).as("%s", log).isEqualTo(valid ? 200 : 400);
      if (valid) {
        JsonNode purged = reply.json();
        assertThat(purged.path("events").asLong())
            .isEqualTo(eventsBefore - model.retained().size());
        assertThat(purged.path("bytes").asLong()).isEqualTo(bytesBefore - model.storedBytes());
      }
    }

    private void readPage() {
      long after = Math.max(1, model.firstPosition() - 2 + random.nextInt(12));
      String type = random.nextBoolean() ? any(TYPES) : null;
      String key = random.nextBoolean() ? any(KEYS) : null;
      int limit = 1 + random.nextInt(6);
      String query = "after=" + after + "&limit=" + limit;
      query += (type == null ? "" : "&type=" + type) + (key == null ? "" : "&key=" + key);

      Reply reply = topic.read(query);

      String wanted = model.readAfter(after);
      log.add("read " + query + " " + wanted);
      requireRead(reply, wanted);
      if (reply.status() == 200) {
        requirePage(
            reply.json(),
            limit,
            event ->
                event.position() > after
                    && (type == null || type.equals(event.content().type()))
                    && (key == null || key.equals(event.content().key())));
      }
    }

    private void readFromATime() {
      Instant from = now.minusSeconds(random.nextInt(100));
      log.add("read from " + from);
      requirePage(
          topic.read("limit=5&from=" + from).expect(200).json(),
          5,
          event -> !event.publishedAt().isBefore(from));
    }

    private void requirePage(JsonNode page, int limit, Predicate<Event> filter) {
      List<Event> wanted = model.retained().stream().filter(filter).toList();
      compare(page.path("events"), wanted.subList(0, Math.min(limit, wanted.size())));
      if (wanted.size() > limit) {
        assertThat(page.path("hasMore").asBoolean()).as("%s", log).isTrue();
      }
    }

    private void readOne() {
      long position = Math.max(1, model.firstPosition() - 2 + random.nextInt(12));

      Reply reply = topic.read(position);

      String wanted = model.read(position);
      log.add("read " + position + " " + wanted);
      requireRead(reply, wanted);
    }

    private void requireRead(Reply reply, String wanted) {
      assertThat(reply.status() == 200 ? ModelTopic.OK : reply.code())
          .as("%s", log)
          .isEqualTo(wanted);
    }

    /** Moves the clock, sometimes back. The tasks may also run by themselves at any time. */
    private void moveClock() {
      now = now.plusMillis(random.nextInt(40_000) - 5_000);
      StoppedClock.at(now);
      model.moveClock(now);
      TopicRows.removeOldEvents();
      TopicRows.deleteRowsOfRemovedEvents();
      model.removeOldEvents();
      log.add("move the clock to " + now);
      compareAll();
    }

    private void change() {
      Settings old = model.settings();
      int maxEvents = Math.max(1, old.maxEvents() + random.nextInt(7) - 3);
      // The model has no quota for the latest events of keys, so they must always fit.
      int fewestBytes = old.latestPerKey() ? KEYS.size() * LARGEST : LARGEST;
      int maxBytes = Math.max(fewestBytes, old.maxBytes() + random.nextInt(201) - 100);
      Settings changed =
          new Settings(
              maxEvents,
              maxBytes,
              LARGEST,
              old.dropsOldest(),
              old.retainSeconds(),
              old.latestPerKey());
      topic.put(Map.of("maxEvents", maxEvents, "maxBytes", maxBytes)).expect(200);
      model.change(changed);
      log.add("change to " + changed);
    }

    private void pauseOrResume(boolean pause) {
      (pause ? topic.pause() : topic.resume()).expect(200);
      model.pause(pause);
      log.add(pause ? "pause" : "resume");
    }

    private void compareCounters() {
      JsonNode state = topic.get().expect(200).json();
      assertThat(
              List.of(
                  state.path("firstPosition").asLong(),
                  state.path("lastPosition").asLong(),
                  state.path("storedEvents").asLong(),
                  state.path("storedBytes").asLong()))
          .as("%s", log)
          .isEqualTo(
              List.of(
                  model.firstPosition(),
                  model.lastPosition(),
                  (long) model.retained().size(),
                  model.storedBytes()));
      assertThat(state.path("paused").asBoolean()).as("%s", log).isEqualTo(model.isPaused());
    }

    void compareAll() {
      compare(topic.readAll(1 + random.nextInt(50)), model.retained());
      if (model.settings().latestPerKey()) {
        compare(topic.latest("").expect(200).json().path("events"), model.latest());
      }
    }

    private void compare(Iterable<JsonNode> events, List<Event> wanted) {
      assertThat(events).extracting(Run::event).as("%s", log).isEqualTo(wanted);
    }

    private static Event event(JsonNode json) {
      String key = json.has("key") ? json.path("key").asText() : null;
      int bytes = RestTopic.bytesOf(json.path("payload").asText());
      return new Event(
          json.path("eventId").asText(),
          new Content(json.path("type").asText(), key, bytes),
          json.path("position").asLong(),
          Instant.parse(json.path("publishedAt").asText()));
    }

    private static String result(int status, String code) {
      return switch (status) {
        case 200 -> ModelTopic.DUPLICATE;
        case 201 -> ModelTopic.OK;
        default -> code;
      };
    }

    private String newId() {
      return "e" + published++;
    }

    /** Returns a content that may be up to three bytes too large. */
    private Content content() {
      return new Content(any(TYPES), any(KEYS), 6 + random.nextInt(LARGEST - 2));
    }

    private static Map<String, Object> fields(Content content) {
      Map<String, Object> fields = new HashMap<>();
      fields.put("type", content.type());
      fields.put("payload", RestTopic.payloadOf(content.bytes()));
      put(fields, "key", content.key());
      return fields;
    }

    private <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    private static void put(Map<String, Object> fields, String name, Object value) {
      if (value != null) {
        fields.put(name, value);
      }
    }
  }
}
