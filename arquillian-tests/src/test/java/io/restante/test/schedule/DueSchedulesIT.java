package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.ResourceRows;
import io.restante.test.harness.RowsRead;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search for due schedules, and its locks. */
class DueSchedulesIT extends ScheduleCase {
  @Test
  @Tag("slow")
  void lockedTargetOrScheduleDelaysNoOtherSchedule() throws SQLException {
    RestQueue lockedQueue = RestQueue.in(domain, Map.of());
    RestMailbox lockedMailbox = domain.mailbox();
    List<RestSchedule> delayed =
        List.of(
            create("locked", Map.of("ttlSeconds", 30)),
            create("queue", Map.of("ttlSeconds", 30, "send", to(lockedQueue))),
            create("mailbox", Map.of("ttlSeconds", 30, "send", to(lockedMailbox))));
    List<RestSchedule> free =
        List.of(
            create("message", Map.of()), create("envelope", Map.of("send", to(domain.mailbox()))));

    try (Connection holder = TestServer.openDatabase();
        Statement statement = holder.createStatement()) {
      holder.setAutoCommit(false);
      statement.execute(lock("schedule WHERE id", "schedule", "locked"));
      statement.execute(lock("queue_counter WHERE queue_id", "queue", lockedQueue.name()));
      statement.execute(lock("mailbox WHERE id", "mailbox", lockedMailbox.name()));
      for (long second : List.of(60L, 120L)) {
        setClock(second);
        await()
            .until(() -> free.stream().allMatch(each -> history(each).contains("SENT " + second)));
      }
      holder.rollback();
    }
    workAt(120);

    assertThat(delayed)
        .as("the time after the wait decides")
        .allSatisfy(each -> assertThat(history(each)).containsExactly("EXPIRED 60", "SENT 120"));
  }

  /** A node with newer time zone data may store a zone that this node does not know. */
  @Test
  @Tag("slow")
  void scheduleWithAnUnknownZoneStaysDueAndDelaysNoOther() {
    RestSchedule unknown = create("unknown", Map.of());
    RestSchedule other = create("other", Map.of());
    unknown.rows().change("UPDATE schedule SET time_zone = 'America/New' WHERE id = %d");

    setClock(60);

    await().untilAsserted(() -> assertThat(history(other)).containsExactly("SENT 60"));
    unknown.rows().change("UPDATE schedule SET time_zone = 'UTC' WHERE id = %d");
    workAt(60);
    assertThat(history(unknown)).containsExactly("SENT 60");
  }

  private String lock(String row, String kind, String name) {
    return "SELECT * FROM %s = %d FOR UPDATE"
        .formatted(row, ResourceRows.of(kind, domain.domain(), name).key());
  }

  @Test
  @Tag("slow")
  void idleSchedulesAreNotReadAndManyDueOnesAreSentOnce() {
    Timers.without("read the gauges of resources", this::sendManyOfIdleSchedules);
  }

  private void sendManyOfIdleSchedules() {
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 150; i++) {
      RestSchedule schedule = create("s" + i, Map.of("every", "PT1H"));
      if (i < 40) {
        schedule.pause().expect(200);
      } else {
        expected.add(id(schedule, 3_600));
      }
    }
    expected.add(id(create("early", Map.of("at", time(60))), 60));
    long before = RowsRead.ofTable("schedule");

    setClock(60);
    await().until(() -> queue.counter("storedMessages") == 1);

    assertThat(RowsRead.ofTable("schedule") - before).isBetween(1L, 39L);
    workAt(3_600);
    assertThat(receiveAll(queue)).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void scheduleIsPlannedAgainOnlyByANodeWithNewerZoneData() {
    Map<String, ?> hourly = Map.of("cron", "0 * * * *", "timeZone", "Europe/Berlin");
    String moved =
        "UPDATE schedule SET next_at = next_at + INTERVAL 30 MINUTE, due_at = next_at, zone_data = '%s' WHERE id = %%d";
    create("older", hourly).rows().change(moved.formatted("2001a"));
    create("newer", hourly).rows().change(moved.formatted("2999a"));

    Timers.trigger("apply new time zone data");
    workAt(3_600);

    assertThat(receiveAll(queue)).containsExactly(id(named("older"), 3_600));
    assertThat(named("older").get().text("revision")).isEqualTo("1");
  }
}
