package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.ResourceRows;
import io.restante.test.request.Refusals;
import io.restante.test.start.Timers;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The history of schedules, and its removal. */
class ScheduleHistoryIT extends ScheduleCase {
  @Test
  void historyIsNewestFirstAndCanBeFiltered() {
    RestSchedule schedule = create("report", Map.of("catchUp", 3));
    workAt(305);
    queue.result("ack", queue.take());

    JsonNode sent = schedule.history().get(1);

    assertThat(fields(sent, "dueAt", "lastDueAt")).containsOnly(time(180).toString());
    assertThat(fields(sent, "count", "messageId", "messageState", "origin", "outcome"))
        .containsExactly("1", id(schedule, 180), "ACKED", "PLANNED", "SENT");
    assertThat(second(sent.path("decidedAt"))).isEqualTo(305);
    assertThat(dueTimes(schedule.occurrences(""))).containsExactly(300L, 240L, 180L, 60L);
    assertThat(dueTimes(schedule.occurrences("outcome=LATE"))).containsExactly(60L);
    assertThat(dueTimes(schedule.occurrences("from=" + time(180) + "&to=" + time(300))))
        .containsExactly(240L, 180L);
    Refusals.requireInvalid(schedule.occurrences("outcome=LOST"), "outcome");
    Refusals.require(schedule.occurrences("cursor=AAAA"), 400, "CURSOR_INVALID");
    delete(queue);
    assertThat(schedule.history()).hasSize(4).noneMatch(entry -> entry.has("messageState"));
  }

  @Test
  void deletionRemovesTheHistoryAndLeavesTheMessages() {
    RestSchedule schedule = create("report", Map.of());
    String messageId = schedule.run().expect(201).text("messageId");
    ResourceRows rows = schedule.rows();

    schedule.delete().expect(204);

    assertThat(rows.all()).isEmpty();
    assertThat(receiveAll(queue)).containsExactly(messageId);
    Stream.of(
            schedule.get(),
            schedule.pause(),
            schedule.resume(),
            schedule.run(),
            schedule.next(""),
            schedule.occurrences(""))
        .forEach(reply -> Refusals.require(reply, 404, "NOT_FOUND"));
  }

  @Test
  @Tag("slow")
  void entriesAndEndedSchedulesAreRemovedAfterThirtyDays() {
    RestSchedule old = create("old", Map.of("at", time(60)));
    RestSchedule recent = create("recent", Map.of("at", time(120)));
    RestSchedule paused = create("paused", Map.of());
    ResourceRows rows = old.rows();
    workAt(60);
    paused.pause().expect(200);
    workAt(120);
    paused.run().expect(201);

    setClock(30 * DAY + 90);

    await()
        .untilAsserted(
            () -> {
              Timers.trigger("delete old occurrences and ended schedules");
              assertThat(rows.all()).isEmpty();
              assertThat(history(paused)).containsExactly("SENT 120");
            });
    assertThat(history(recent)).containsExactly("SENT 120");
  }
}
