package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules for creating, changing and listing schedules. */
class ScheduleSettingsIT extends ScheduleCase {
  private final RestSchedule report = named("report");

  @Test
  void newScheduleShowsItsDefaultsAndOnlyTheTargetOfItsItem() {
    TestPrincipal owner = owner("queue:enqueue");
    StoppedClock.at(time(0).plusMillis(700));

    JsonNode shown = report.as(owner).put(settings(Map.of())).expect(201).json();

    assertThat(fields(shown, "schedule", "state", "revision", "runsAs", "every", "timeZone"))
        .containsExactly("report", "ACTIVE", "1", owner.id(), "PT1M", "UTC");
    assertThat(fields(shown, "catchUp", "graceSeconds", "ttlSeconds", "spreadSeconds", "overlap"))
        .containsExactly("1", "60", "0", "0", "ALLOW");
    assertThat(Instant.parse(shown.path("from").asText())).isEqualTo(time(0));
    assertThat(shown.path("send")).hasToString("{\"queue\":\"" + queue.name() + "\"}");
    assertThat(report.get().json()).isEqualTo(shown);
    assertThat(dueTimes(report.get())).containsExactly(60L, 120L, 180L, 240L, 300L);
  }

  @Test
  void absentFieldsKeepTheirValuesAndTheItemIsReplacedAsAWhole() {
    create(
        "report",
        Map.of("catchUp", 5, "until", time(120), "send", with(to(queue), "headers", headers(1))));

    Reply changed = report.put(Map.of("send", with(to(queue), "payload", "new")));
    report.put(Map.of("graceSeconds", 20)).expect(200);
    report.run().expect(201);

    assertThat(dueTimes(changed)).containsExactly(60L, 120L);
    assertThat(fields(changed.json(), "catchUp", "revision")).containsExactly("5", "2");
    assertThat(fields(queue.receive().json().at("/deliveries/0"), "payload", "headers/h0"))
        .containsExactly("new", "");
  }

  @Test
  void newPlanReplacesTheOldOneWithItsStartAndEnd() {
    create("report", Map.of("from", time(1_000), "until", time(1_060)));
    assertThat(dueTimes(report.get())).containsExactly(1_000L, 1_060L);

    Reply changed = report.put(Map.of("cron", "*/10 * * * *"));

    assertThat(dueTimes(changed)).containsExactly(600L, 1_200L, 1_800L, 2_400L, 3_000L);
    assertThat(fields(changed.json(), "every", "until")).containsOnly("");
  }

  @Test
  void putWithTheSameValuesKeepsTheNextInstant() {
    create("report", Map.of());
    setClock(30);

    assertThat(dueTimes(report.put(settings(Map.of())))).startsWith(60L, 120L);
  }

  @Test
  void changeNeedsTheCurrentRevisionIfItNamesOne() {
    RestSchedule first = report.with("If-Match", "\"1\"");
    create("report", Map.of());

    first.put(Map.of("catchUp", 2)).expect(200);

    Refusals.require(first.put(Map.of("catchUp", 3)), 409, "REVISION_CONFLICT");
    assertThat(report.get().text("catchUp")).isEqualTo("2");
  }

  @Test
  void simultaneousRequestsCreateOneSchedule() {
    assertThat(Together.call(6, i -> report.put(settings(Map.of("catchUp", i))).status()))
        .containsExactlyInAnyOrder(201, 200, 200, 200, 200, 200);
    assertThat(report.get().text("revision")).isEqualTo("6");
  }

  @Test
  void dryRunShowsTheResultAndStoresNothing() {
    ObjectNode shown = (ObjectNode) report.dryRun(settings(Map.of())).expect(200).json();
    report.get().expect(404);
    JsonNode created = report.put(settings(Map.of())).expect(201).json();
    // The ETag covers the id, which only a stored schedule has.
    shown.set("etag", created.required("etag"));
    assertThat(created).isEqualTo(shown);
    List<String> rows = report.rows().all();

    JsonNode changed = report.dryRun(Map.of("every", "P1D")).expect(200).json();

    assertThat(report.rows().all()).isEqualTo(rows);
    assertThat(report.put(Map.of("every", "P1D")).json()).isEqualTo(changed);
  }

  @Test
  void invalidPlansAreRefused() {
    Stream.of(
            Map.of("cron", "* * * * *", "every", "PT1M"),
            Map.of("cron", "0 0 1 * MON"),
            Map.of("cron", "0 0 30 2 *"),
            Map.of("every", "PT0.5S"),
            Map.of("every", "P1M1D"),
            Map.of("at", time(0)),
            Map.of("at", time(60).plusMillis(1)),
            Map.of("at", "+10000-01-01T00:00:00Z"),
            Map.of("timeZone", "EST"),
            Map.of("timeZone", "+02:00"),
            Map.of("from", time(60).plusMillis(1)),
            Map.of("until", time(60).plusMillis(1)),
            Map.of("from", time(120), "until", time(60)))
        .forEach(fields -> requireInvalid(settings(fields)));
    requireInvalid(Map.of("send", to(queue)));
    requireInvalid(Map.of("every", "PT1M"));
  }

  @Test
  void valuesAreAcceptedUpToTheirLimits() {
    Map<String, Integer> limits =
        Map.of("catchUp", 1_000, "graceSeconds", 86_400, "spreadSeconds", 3_600);
    limits.forEach(
        (field, limit) -> {
          Refusals.requireInvalid(report.put(settings(Map.of(field, -1))), field);
          Refusals.requireInvalid(report.put(settings(Map.of(field, limit + 1))), field);
        });
    requireInvalid(settings(Map.of("ttlSeconds", -1)));
    requireInvalid(settings(Map.of("catchUp", 0, "graceSeconds", 9)));
    requireInvalid(settings(Map.of("overlap", "SKIP", "send", to(domain.mailbox()))));
    named("n".repeat(101)).put(settings(Map.of())).expect(400);

    RestSchedule longest = create("n".repeat(100), with(limits, "ttlSeconds", 3_601));

    longest.run().expect(201);
    Refusals.requireInvalid(longest.put(Map.of("ttlSeconds", 3_600)), "ttlSeconds");
  }

  @Test
  void itemHasOneTargetThatAcceptsItAndNoIdOrPointInTime() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestMailbox mailbox = domain.mailbox();
    RestQueue small = RestQueue.in(domain, Map.of("payloadLimitBytes", 1_024));

    Stream.of(
            Map.of("payload", 1),
            Map.of("queue", queue.name()),
            Map.of("topic", topic.name(), "payload", 1),
            with(to(queue), "topic", topic.name()),
            with(to(queue), "messageId", "m"),
            with(to(queue), "notBefore", time(600)),
            with(to(queue), "expiresAt", time(600)),
            with(to(queue), "orderingKey", "k"),
            with(to(queue), "headers", headers(31)),
            with(to(small), "payload", "x".repeat(1_000)),
            with(to(topic), "eventId", "e"),
            with(to(topic), "occurredAt", time(0)),
            with(to(mailbox), "messageId", "m"),
            with(to(mailbox), "body", "not base64"))
        .forEach(item -> requireInvalid(settings(Map.of("send", item))));
  }

  @Test
  void targetMustExistAndTheCallerNeedsItsGrant() {
    RestSchedule withoutGrant = report.as(owner());
    Map.of(
            "queue:enqueue", to(queue),
            "mailbox:submit", to(domain.mailbox()),
            "topic:publish", to(RestTopic.in(domain, Map.of())))
        .forEach(
            (capability, item) -> {
              String kind = capability.substring(0, capability.indexOf(':'));
              Map<String, Object> body = settings(Map.of("send", item));
              Refusals.require(
                  report.put(with(body, "send", with(item, kind, "unknown"))), 404, "NOT_FOUND");
              Refusals.require(withoutGrant.put(body), 403, "FORBIDDEN");
              report.as(owner(capability)).put(body).expect(201);
              Refusals.require(withoutGrant.put(Map.of()), 403, "FORBIDDEN");
              report.delete().expect(204);
            });
  }

  @Test
  void replacingNeedsTheGrantToCancel() {
    Map<String, Object> body = settings(Map.of("overlap", "REPLACE"));

    Refusals.require(report.as(owner("queue:enqueue")).put(body), 403, "FORBIDDEN");
    report.as(owner("queue:enqueue", "queue:cancel")).put(body).expect(201);
  }

  @Test
  void nextShowsOccurrencesAfterAnInstantAlsoInAPause() {
    create("report", Map.of()).pause().expect(200);
    setClock(600);

    assertThat(dueTimes(report.next(""))).hasSize(10).startsWith(660L);
    assertThat(dueTimes(report.next("count=100&after=" + time(60)))).hasSize(100).startsWith(120L);
    Refusals.requireInvalid(report.next("count=0"), "count");
    Refusals.requireInvalid(report.next("count=101"), "count");
    Refusals.requireInvalid(report.next("after=today"), "after");
  }

  @Test
  void nextShowsThatAClockChangeMovedAnOccurrence() {
    create(
        "report",
        Map.of("cron", "30 2 * * *", "timeZone", "Europe/Berlin", "from", "2024-01-01T00:00:00Z"));

    JsonNode next = report.next("after=2024-03-30T12:00:00Z").expect(200).json().path("next");

    assertThat(fields(next, "0/dueAt", "0/local", "0/messageId", "0/moved", "1/moved"))
        .containsExactly(
            "2024-03-31T01:00:00Z",
            "2024-03-31T03:00:00+02:00",
            "report@2024-03-31T01:00:00Z",
            "true",
            "false");
  }

  @Test
  void listHasThePermittedSchedulesInPages() {
    Stream.of("a", "eu_1", "eu_2", "euX", "eu_3", "z").forEach(name -> create(name, Map.of()));
    RestClient caller =
        domain.principal(domain.grant("schedule:manage", "schedules/eu_*")).client();

    JsonNode first = list(caller, "limit=2").expect(200).json();
    JsonNode last = list(caller, "limit=2&cursor=" + first.path("nextCursor").asText()).json();

    assertThat(first.findValuesAsText("schedule")).containsExactly("eu_1", "eu_2");
    assertThat(last.findValuesAsText("schedule")).containsExactly("eu_3");
    assertThat(List.of(first, last))
        .extracting(page -> page.path("hasMore").asBoolean())
        .containsExactly(true, false);
    assertThat(list(domain.sender().client(), "").expect(200).json().path("schedules")).isEmpty();
    Refusals.require(list(caller, "cursor=AAAA"), 400, "CURSOR_INVALID");
    Refusals.requireInvalid(list(caller, "state=RUNNING"), "state");
  }

  @Test
  void listSelectsByState() {
    RestQueue gone = RestQueue.in(domain, Map.of());
    create("ACTIVE", Map.of());
    create("ENDED", Map.of("at", time(60)));
    create("REFUSED", Map.of("send", to(gone)));
    create("PAUSED", Map.of("send", to(gone)));
    delete(gone);
    workAt(60);
    named("PAUSED").pause().expect(200);

    for (String state : List.of("ACTIVE", "ENDED", "REFUSED", "PAUSED")) {
      assertThat(list(domain.admin(), "state=" + state).expect(200).json().path("schedules"))
          .flatExtracting(shown -> fields(shown, "schedule", "state"))
          .containsExactly(state, state);
    }
  }

  @Test
  void requestsThatChangeOrRunAScheduleAreAudited() {
    TestPrincipal owner = owner("queue:enqueue");
    RestSchedule own = report.as(owner);
    Map<String, Object> range = Map.of("from", time(-60), "to", time(0));

    own.dryRun(settings(Map.of())).expect(200);
    own.put(settings(Map.of())).expect(201);
    own.put(Map.of("cron", "* * * * *")).expect(200);
    own.pause().expect(200);
    own.resume().expect(200);
    own.run().expect(201);
    own.backfill(with(range, "dryRun", true)).expect(200);
    own.backfill(range).expect(200);
    own.delete().expect(204);

    assertThat(
            Rows.texts(
                "SELECT action, resource, outcome FROM audit_record WHERE principal = ? ORDER BY id",
                owner.id()))
        .isEqualTo(
            Stream.of("create", "change", "pause", "resume", "run", "backfill", "delete")
                .map(action -> "schedule." + action + " schedules/report DONE")
                .toList());
  }

  private Reply list(RestClient caller, String query) {
    return caller.get("/domains/" + domain.domain() + "/schedules?" + query);
  }

  private void requireInvalid(Map<String, ?> body) {
    assertThat(report.put(body).code()).as("%s", body).isEqualTo("VALIDATION_FAILED");
    report.get().expect(404);
  }
}
