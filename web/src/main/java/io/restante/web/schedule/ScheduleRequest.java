package io.restante.web.schedule;

import io.restante.error.ValidationFailedException;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.SchedulePlan;
import io.restante.schedule.SchedulePolicy;
import io.restante.web.due.ItemRequest;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The settings of a schedule. An absent field keeps its value. A new schedule needs {@code send},
 * and one of {@code cron}, {@code every} and {@code at}.
 */
public record ScheduleRequest(
    String cron,
    String every,
    Instant at,
    String timeZone,
    Instant from,
    Instant until,
    ItemRequest send,
    Integer catchUp,
    Integer graceSeconds,
    Integer ttlSeconds,
    Integer spreadSeconds,
    SchedulePolicy.Overlap overlap) {
  ScheduleChange toChange(Long ifRevision) {
    return new ScheduleChange(
        plan(),
        ItemRequest.toItem("send", send),
        new SchedulePolicy(catchUp, graceSeconds, ttlSeconds, spreadSeconds, overlap),
        ifRevision);
  }

  private SchedulePlan plan() {
    if (Stream.of(cron, every, at).filter(Objects::nonNull).count() > 1) {
      throw new ValidationFailedException("cron, every and at", "exclude each other");
    }
    if (cron != null) {
      return plan(SchedulePlan.Type.CRON, cron);
    }
    if (every != null) {
      return plan(SchedulePlan.Type.EVERY, every);
    }
    return at == null ? plan(null, null) : plan(SchedulePlan.Type.AT, at.toString());
  }

  private SchedulePlan plan(SchedulePlan.Type type, String expression) {
    return new SchedulePlan(type, expression, timeZone, from, until);
  }
}
