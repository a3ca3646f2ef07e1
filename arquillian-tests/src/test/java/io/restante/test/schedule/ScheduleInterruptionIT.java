package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.topic.RestTopic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The occurrences that are sent and skipped after a time without due work. */
class ScheduleInterruptionIT extends ScheduleCase {
  private static final List<Long> INTERRUPTIONS = List.of(30L, 1_200L, 3 * DAY);

  /** Settings, with the numbers of outcomes after each of the interruptions, oldest first. */
  private record Policy(Map<String, ?> settings, List<String> outcomes) {
    Policy(Map<String, ?> settings, String... outcomes) {
      this(settings, List.of(outcomes));
    }
  }

  private List<Policy> policies() {
    return List.of(
        new Policy(Map.of("every", "PT10S"), "SENT=3", "LATE=113, SENT=7", "LATE=25913, SENT=7"),
        new Policy(
            Map.of("every", "PT10S", "catchUp", 0, "graceSeconds", 10),
            "LATE=1, SENT=2",
            "LATE=118, SENT=2",
            "LATE=25918, SENT=2"),
        new Policy(
            Map.of("every", "PT7S", "graceSeconds", 0),
            "LATE=3, SENT=1",
            "LATE=170, SENT=1",
            "LATE=37027, SENT=1"),
        new Policy(
            Map.of("every", "PT10S", "catchUp", 150), "SENT=3", "SENT=120", "LATE=25770, SENT=150"),
        new Policy(
            Map.of("every", "PT10S", "ttlSeconds", 20),
            "EXPIRED=1, SENT=2",
            "EXPIRED=118, SENT=2",
            "EXPIRED=25918, SENT=2"),
        new Policy(
            Map.of("every", "PT10S", "catchUp", 10, "ttlSeconds", 600),
            "SENT=3",
            "EXPIRED=60, LATE=50, SENT=10",
            "EXPIRED=25860, LATE=50, SENT=10"),
        new Policy(
            Map.of("every", "PT10S", "overlap", "SKIP"),
            "OVERLAP=2, SENT=1",
            "LATE=113, OVERLAP=6, SENT=1",
            "LATE=25913, OVERLAP=6, SENT=1"),
        new Policy(
            Map.of("every", "PT10S", "overlap", "REPLACE", "catchUp", 1_000),
            "OVERLAP=2, SENT=1",
            "OVERLAP=119, SENT=1",
            "LATE=24920, OVERLAP=999, SENT=1"),
        new Policy(
            Map.of("every", "PT10S", "until", time(100)),
            "SENT=3",
            "LATE=9, SENT=1",
            "LATE=9, SENT=1"),
        new Policy(Map.of("cron", "* * * * *"), "", "LATE=18, SENT=2", "LATE=4318, SENT=2"),
        new Policy(Map.of("cron", "0 * * * *", "catchUp", 5), "", "", "LATE=67, SENT=5"),
        new Policy(Map.of("every", "P1D"), "", "", "LATE=2, SENT=1"),
        new Policy(Map.of("at", time(10)), "SENT=1", "SENT=1", "SENT=1"),
        new Policy(Map.of("at", time(10), "catchUp", 0), "SENT=1", "LATE=1", "LATE=1"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  @Tag("slow")
  void policyDecidesWhichOccurrencesAreSentOldestFirst(int interruption) {
    Map<RestSchedule, Policy> schedules = new LinkedHashMap<>();
    policies()
        .forEach(
            policy -> schedules.put(create("s" + schedules.size(), policy.settings()), policy));

    workAt(INTERRUPTIONS.get(interruption));

    List<String> received = receiveAll(queue);
    schedules.forEach(
        (schedule, policy) -> {
          Map<String, Long> outcomes = new LinkedHashMap<>();
          List<String> sent = new ArrayList<>();
          for (JsonNode entry : schedule.history()) {
            String outcome = entry.path("outcome").asText();
            outcomes.merge(outcome, entry.path("count").asLong(), Long::sum);
            if (outcome.equals("SENT")) {
              sent.add(entry.path("messageId").asText());
            }
          }
          assertThat(outcomes)
              .as("%s", policy.settings())
              .hasToString("{" + policy.outcomes().get(interruption) + "}");
          assertThat(received)
              .filteredOn(id -> id.startsWith(schedule.name() + "@"))
              .containsExactlyElementsOf(sent);
        });
  }

  @Test
  void occurrencesInAPauseAreNotSentLater() {
    TestPrincipal operator = owner();
    RestSchedule schedule = create("report", Map.of("catchUp", 10));
    RestSchedule once = create("once", Map.of("at", time(60)));
    setClock(10);
    once.pause().expect(200);
    schedule.as(operator).pause("migration").expect(200);
    workAt(200);

    JsonNode shown = schedule.put(Map.of("catchUp", 20)).expect(200).json();
    assertThat(fields(shown, "state", "pause/by", "pause/note"))
        .containsExactly("PAUSED", operator.id(), "migration");
    assertThat(second(shown.at("/pause/since"))).isEqualTo(10);
    assertThat(fields(schedule.resume().json(), "state", "pause/by", "revision"))
        .containsExactly("ACTIVE", "", "4");
    assertThat(once.resume().text("state")).isEqualTo("ENDED");
    workAt(240);

    assertThat(history(schedule)).containsExactly("PAUSED 60 to 180 (3)", "SENT 240");
    assertThat(history(once)).containsExactly("PAUSED 60");
    assertThat(receiveAll(queue)).containsExactly(id(schedule, 240));
  }

  /** The paused topic keeps the occurrences due until the requests are answered. */
  @Test
  void onlyANewPlanAndTheEndOfAPauseSkipDueOccurrences() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    Map<String, Object> body = settings(Map.of("catchUp", 10, "send", to(topic)));
    Stream.of("plan", "zone", "end", "paused", "policy", "same", "resumed")
        .forEach(name -> create(name, body));
    topic.pause().expect(200);
    setClock(130);

    named("plan").put(Map.of("every", "PT50S", "from", time(0))).expect(200);
    named("zone").put(Map.of("timeZone", "Asia/Tokyo")).expect(200);
    named("end").put(Map.of("until", time(600))).expect(200);
    named("paused").pause().expect(200);
    named("paused").resume().expect(200);
    named("policy").put(Map.of("graceSeconds", 5)).expect(200);
    named("same").put(body).expect(200);
    named("resumed").resume().expect(200);
    topic.resume().expect(200);
    workAt(180);

    assertThat(history(named("plan"))).containsExactly("CHANGED 60 to 120 (2)", "SENT 150");
    assertThat(history(named("paused"))).containsExactly("PAUSED 60 to 120 (2)", "SENT 180");
    for (String name : List.of("zone", "end")) {
      assertThat(history(named(name)))
          .as(name)
          .containsExactly("CHANGED 60 to 120 (2)", "SENT 180");
    }
    for (String name : List.of("policy", "same", "resumed")) {
      assertThat(history(named(name))).as(name).containsExactly("SENT 60", "SENT 120", "SENT 180");
    }
  }

  @Test
  @Tag("slow")
  void endedScheduleContinuesOnlyWithANewPlan() {
    RestSchedule schedule = create("once", Map.of("at", time(60)));
    workAt(60);

    assertThat(dueTimes(schedule.get())).isEmpty();
    assertThat(schedule.put(settings(Map.of("at", time(60)))).expect(200).text("state"))
        .isEqualTo("ENDED");
    assertThat(schedule.resume().text("state")).isEqualTo("ENDED");
    schedule.run().expect(201);
    assertThat(schedule.put(Map.of("at", time(90))).text("state")).isEqualTo("ACTIVE");
    workAt(90);

    assertThat(receiveAll(queue))
        .hasSize(3)
        .startsWith(id(schedule, 60))
        .endsWith(id(schedule, 90));
  }
}
