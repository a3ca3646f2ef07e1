package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * A test of schedules in its own domain. The clock is stopped at a full hour, and tests count their
 * times in seconds from there. All schedules of the domain are deleted at the end.
 */
abstract class ScheduleCase {
  static final long DAY = 86_400;

  private static final String OF_DOMAIN =
      " FROM schedule s JOIN domain d ON d.id = s.domain_id WHERE d.name = ?";

  final TestDomain domain = TestDomain.newDomain();
  final RestQueue queue = RestQueue.in(domain, Map.of());

  private final Instant start = TestServer.now().truncatedTo(ChronoUnit.HOURS).plusSeconds(3_600);

  @BeforeEach
  void stopClock() {
    setClock(0);
  }

  @AfterEach
  void deleteSchedulesAndReleaseClock() {
    try {
      Rows.texts("SELECT s.name" + OF_DOMAIN, domain.domain())
          .forEach(name -> named(name).delete().expect(204));
    } finally {
      StoppedClock.release();
      TestServer.resetClock();
    }
  }

  Instant time(long second) {
    return start.plusSeconds(second);
  }

  long second(JsonNode instant) {
    return Duration.between(start, Instant.parse(instant.asText())).toSeconds();
  }

  void setClock(long second) {
    StoppedClock.at(time(second));
  }

  /** Sets the clock, and waits until no schedule of the domain is due. This takes up to 1 s. */
  void workAt(long second) {
    setClock(second);
    String due = "SELECT s.name" + OF_DOMAIN + " AND s.due_at <= ?";
    LocalDateTime now = LocalDateTime.ofInstant(time(second), ZoneOffset.UTC);
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(Rows.texts(due, domain.domain(), now)).isEmpty());
  }

  /** Returns a schedule, which may not exist. The caller is the administrator. */
  RestSchedule named(String name) {
    return new RestSchedule(domain.admin(), domain.domain(), name);
  }

  /** Creates a schedule with the {@link #settings} for these fields. */
  RestSchedule create(String name, Map<String, ?> fields) {
    named(name).put(settings(fields)).expect(201);
    return named(name);
  }

  /** Returns the body of a PUT. By default, the schedule sends to {@link #queue} each minute. */
  Map<String, Object> settings(Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.putIfAbsent("send", to(queue));
    if (!body.containsKey("cron") && !body.containsKey("at")) {
      body.putIfAbsent("every", "PT1M");
    }
    return body;
  }

  /** Creates a principal that may manage all schedules, and has these capabilities too. */
  TestPrincipal owner(String... capabilities) {
    return domain.principal(grants(capabilities));
  }

  TestDomain.Grant[] grants(String... capabilities) {
    return Stream.concat(Stream.of("schedule:manage"), Stream.of(capabilities))
        .map(capability -> domain.grant(capability, "*"))
        .toArray(TestDomain.Grant[]::new);
  }

  String id(RestSchedule schedule, long second) {
    return schedule.name() + "@" + time(second);
  }

  /** Returns the history, oldest first: {@code LATE 60 to 180 (3)}, {@code SENT 240}. */
  List<String> history(RestSchedule schedule) {
    return schedule.history().stream().map(this::describe).toList();
  }

  private String describe(JsonNode entry) {
    String first = entry.path("outcome").asText() + " " + second(entry.path("dueAt"));
    long count = entry.path("count").asLong();
    return count == 1
        ? first
        : "%s to %d (%d)".formatted(first, second(entry.path("lastDueAt")), count);
  }

  /** Returns the times of the occurrences in an answer. */
  List<Long> dueTimes(Reply reply) {
    return reply.expect(200).json().findValues("dueAt").stream().map(this::second).toList();
  }

  /** Leases all available messages, and returns their ids in order. */
  static List<String> receiveAll(RestQueue source) {
    return Stream.generate(() -> RestQueue.deliveries(source.receive(Map.of("maxMessages", 100))))
        .takeWhile(deliveries -> !deliveries.isEmpty())
        .flatMap(List::stream)
        .map(RestQueue.Given::messageId)
        .toList();
  }

  static void delete(RestQueue target) {
    target.caller().delete(target.path() + "?force=true").expect(204);
  }

  static Map<String, Object> to(RestQueue target) {
    return Map.of("queue", target.name(), "payload", "report");
  }

  static Map<String, Object> to(RestMailbox target) {
    return Map.of("mailbox", target.name(), "body", "aGVsbG8=");
  }

  static Map<String, Object> to(RestTopic target) {
    return Map.of("topic", target.name(), "type", "close", "payload", "prices");
  }

  static Map<String, Object> with(Map<String, ?> fields, String name, Object value) {
    Map<String, Object> more = new HashMap<>(fields);
    more.put(name, value);
    return more;
  }

  static Map<String, String> headers(int count) {
    return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> "h" + i, i -> "v" + i));
  }

  /** Returns fields as text. A field inside another one is named like {@code pause/note}. */
  static List<String> fields(JsonNode json, String... names) {
    return Stream.of(names).map(name -> json.at("/" + name).asText()).toList();
  }
}
