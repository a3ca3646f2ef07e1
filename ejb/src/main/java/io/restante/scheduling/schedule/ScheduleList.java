package io.restante.scheduling.schedule;

import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.platform.database.ResultRow;
import io.restante.schedule.ScheduleState;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/**
 * Supplies the SQL that lists schedules.
 *
 * @param state null for all states
 * @param now the time after which occurrences are shown
 */
public record ScheduleList(ScheduleState state, Instant now) implements ListedKind<TaggedSchedule> {
  @Override
  public String collection() {
    return "schedules";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.SCHEDULE_MANAGE);
  }

  @Override
  public String tables() {
    return "schedule r FORCE INDEX (schedule_name)";
  }

  @Override
  public String columns() {
    return Schedule.COLUMNS;
  }

  @Override
  public String filter() {
    if (state == null) {
      return "TRUE";
    }
    return switch (state) {
      case ACTIVE -> "r.due_at IS NOT NULL AND r.refusal IS NULL";
      case REFUSED -> "r.due_at IS NOT NULL AND r.refusal IS NOT NULL";
      case PAUSED -> "r.paused_at IS NOT NULL AND r.ended_at IS NULL";
      case ENDED -> "r.ended_at IS NOT NULL";
    };
  }

  @Override
  public TaggedSchedule read(String domain, String name, ResultRow row) throws SQLException {
    return new Schedule(row).tagged(now);
  }
}
