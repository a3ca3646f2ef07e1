package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Occurrences that a request sends: runs and backfills. */
class ScheduleRunIT extends ScheduleCase {
  private static final Map<String, String> EACH_MINUTE = Map.of("cron", "* * * * *");

  @Test
  void runsInOneMillisecondTakeTheNextOnesAndIgnorePauseAndPolicy() {
    RestSchedule schedule = create("report", Map.of("overlap", "SKIP", "ttlSeconds", 5));
    schedule.pause().expect(200);

    List<String> ids = Together.call(4, i -> schedule.run().expect(201).text("messageId"));
    setClock(30);

    assertThat(ids)
        .doesNotHaveDuplicates()
        .allMatch(id -> id.matches("report@.*:00:00\\.00[0-4]Z"));
    assertThat(receiveAll(queue)).containsExactlyInAnyOrderElementsOf(ids);
    JsonNode history = schedule.occurrences("").json();
    assertThat(history.findValuesAsText("messageId")).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(history.findValuesAsText("origin")).containsOnly("RUN");
    assertThat(fields(schedule.get().json(), "state", "revision")).containsExactly("PAUSED", "2");
  }

  @Test
  void requestsWithAKeySendOnceToEachKindOfTarget() {
    RestMailbox mailbox = domain.mailbox();
    RestTopic topic = RestTopic.in(domain, Map.of());

    for (Map<String, Object> item : List.of(to(queue), to(mailbox), to(topic))) {
      RestSchedule schedule = create(TestDomain.unique("s"), with(EACH_MINUTE, "send", item));
      RestSchedule run = schedule.with("Idempotency-Key", TestDomain.unique("run"));
      RestSchedule backfill = schedule.with("Idempotency-Key", TestDomain.unique("backfill"));
      JsonNode first = run.run().expect(201).json();
      assertThat(run.run().json()).isEqualTo(first);
      for (int i = 0; i < 2; i++) {
        requireResult(backfill.backfill(range(-120, 0)), 2, 0, false);
      }
    }

    assertThat(receiveAll(queue)).hasSize(3);
    assertThat(mailbox.count()).isEqualTo(3);
    assertThat(topic.readAll(10)).hasSize(3);
  }

  @Test
  void backfillSendsOnlyOccurrencesThatWereNotSentAlsoIfTheTargetForgotThem() {
    RestSchedule schedule = create("report", Map.of("overlap", "SKIP", "ttlSeconds", 90));
    workAt(250);
    delete(queue);
    queue.put(Map.of()).expect(201);

    requireResult(schedule.backfill(with(range(60, 250), "dryRun", true)), 3, 1, false);
    assertThat(receiveAll(queue)).isEmpty();
    requireResult(schedule.backfill(range(60, 180)), 2, 0, false);
    requireResult(schedule.backfill(range(60, 250)), 1, 3, false);

    assertThat(receiveAll(queue))
        .containsExactly(id(schedule, 60), id(schedule, 120), id(schedule, 180));
    assertThat(schedule.occurrences("outcome=SENT").json().findValuesAsText("origin"))
        .containsExactly("PLANNED", "BACKFILL", "BACKFILL", "BACKFILL");
    assertThat(schedule.history(1)).hasSize(6).isEqualTo(schedule.history());
  }

  @Test
  void runAndBackfillNeedTheGrantToSendAsAPutDoes() {
    RestMailbox mailbox = domain.mailbox();
    RestTopic topic = RestTopic.in(domain, Map.of());
    TestPrincipal manager = domain.principal(domain.grant("schedule:manage", "schedules/*"));
    TestPrincipal reader = owner("queue:consume", "mailbox:receive", "topic:read");
    TestPrincipal sender = owner("queue:enqueue", "mailbox:submit", "topic:publish");

    for (Map<String, Object> item : List.of(to(queue), to(mailbox), to(topic))) {
      RestSchedule schedule = create(TestDomain.unique("s"), with(EACH_MINUTE, "send", item));
      requireRefused(schedule.as(manager), 404, "NOT_FOUND");
      requireRefused(schedule.as(reader), 403, "FORBIDDEN");
      assertThat(schedule.history()).isEmpty();
      schedule.as(sender).run().expect(201);
      requireResult(schedule.as(sender).backfill(range(-120, 0)), 2, 0, false);
    }

    assertThat(receiveAll(queue)).hasSize(3);
    assertThat(mailbox.count()).isEqualTo(3);
    assertThat(topic.readAll(10)).hasSize(3);
  }

  private void requireRefused(RestSchedule schedule, int status, String code) {
    Refusals.require(schedule.put(Map.of()), status, code);
    Refusals.require(schedule.run(), status, code);
    Refusals.require(schedule.backfill(range(-120, 0)), status, code);
    Refusals.require(schedule.backfill(with(range(-120, 0), "dryRun", true)), status, code);
  }

  @Test
  void simultaneousBackfillsSendEachOccurrenceOnce() {
    RestSchedule schedule = create("report", EACH_MINUTE);

    List<Reply> replies = Together.call(3, i -> schedule.backfill(range(-9_000, 0)).expect(200));

    assertThat(replies.stream().mapToInt(reply -> reply.json().path("sent").asInt()).sum())
        .isEqualTo(150);
    assertThat(history(schedule)).hasSize(150).allMatch(entry -> entry.startsWith("SENT"));
  }

  @Test
  void refusedBackfillKeepsItsCommittedPartAndCanBeContinued() {
    RestSchedule schedule = create("report", EACH_MINUTE);
    queue.put(Map.of("maxStoredMessages", 100)).expect(200);

    Reply first = schedule.backfill(range(-9_000, 0));
    requireResult(first, 100, 0, true);
    Map<String, Object> rest = range(second(first.json().path("nextFrom")), 0);
    Refusals.require(schedule.backfill(rest), 429, "RESOURCE_EXHAUSTED");
    Refusals.require(schedule.run(), 429, "RESOURCE_EXHAUSTED");
    assertThat(schedule.state()).isEqualTo("ACTIVE");
    queue.put(Map.of("maxStoredMessages", 200)).expect(200);
    requireResult(schedule.backfill(rest), 50, 0, false);

    assertThat(receiveAll(queue))
        .isEqualTo(
            LongStream.range(-150, 0).mapToObj(minute -> id(schedule, minute * 60)).toList());
    assertThat(schedule.history()).hasSize(150);
  }

  @Test
  void backfillHandlesTenThousandPastOccurrences() {
    RestSchedule schedule = create("report", Map.of("every", "PT1S", "from", time(-10_001)));

    Reply limited = schedule.backfill(with(range(-DAY, 0), "dryRun", true));

    requireResult(limited, 10_000, 0, true);
    assertThat(second(limited.json().path("nextFrom"))).isEqualTo(-1);
    requireResult(schedule.backfill(with(range(-10_000, 0), "dryRun", true)), 10_000, 0, false);
    Stream.of(range(-60, 1), range(-60, -120), Map.of("to", time(0)), Map.of("from", time(-60)))
        .forEach(range -> Refusals.require(schedule.backfill(range), 400, "VALIDATION_FAILED"));
  }

  private Map<String, Object> range(long from, long to) {
    return Map.of("from", time(from), "to", time(to));
  }

  private static void requireResult(Reply reply, int sent, int skipped, boolean hasMore) {
    assertThat(fields(reply.expect(200).json(), "sent", "skipped", "hasMore"))
        .containsExactly("" + sent, "" + skipped, "" + hasMore);
  }
}
