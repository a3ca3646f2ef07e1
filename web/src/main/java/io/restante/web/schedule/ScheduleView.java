package io.restante.web.schedule;

import io.restante.due.SendRefusal;
import io.restante.engine.resource.ResourcePage;
import io.restante.platform.precondition.TaggedSettings;
import io.restante.schedule.ScheduleDetails;
import io.restante.schedule.SchedulePlan;
import io.restante.schedule.SchedulePolicy;
import io.restante.schedule.ScheduleState;
import io.restante.scheduling.schedule.TaggedSchedule;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A schedule.
 *
 * @param send only the target of the item
 * @param next the next five occurrences
 */
@Schema(name = "Schedule")
public record ScheduleView(
    String schedule,
    long revision,
    ScheduleState state,
    String cron,
    String every,
    Instant at,
    String timeZone,
    Instant from,
    Instant until,
    Map<String, String> send,
    int catchUp,
    int graceSeconds,
    int ttlSeconds,
    int spreadSeconds,
    SchedulePolicy.Overlap overlap,
    String runsAs,
    ScheduleDetails.Pause pause,
    SendRefusal refusal,
    List<OccurrenceView> next,
    String etag)
    implements TaggedSettings {
  private static final Map<String, String> TARGET_FIELDS =
      Map.of("queues", "queue", "mailboxes", "mailbox", "topics", "topic");

  static ScheduleView of(TaggedSchedule tagged) {
    ScheduleDetails details = tagged.details();
    SchedulePlan plan = details.plan();
    SchedulePolicy policy = details.policy();
    String[] target = details.target().split("/", 2);
    return new ScheduleView(
        details.schedule(),
        details.revision(),
        details.state(),
        plan.type() == SchedulePlan.Type.CRON ? plan.expression() : null,
        plan.type() == SchedulePlan.Type.EVERY ? plan.expression() : null,
        plan.type() == SchedulePlan.Type.AT ? Instant.parse(plan.expression()) : null,
        plan.timeZone(),
        plan.from(),
        plan.until(),
        Map.of(TARGET_FIELDS.get(target[0]), target[1]),
        policy.catchUp(),
        policy.graceSeconds(),
        policy.ttlSeconds(),
        policy.spreadSeconds(),
        policy.overlap(),
        details.runsAs(),
        details.pause(),
        details.refusal(),
        OccurrenceView.of(details.next()),
        tagged.etag());
  }

  /** A page of the list of schedules. */
  @Schema(name = "SchedulePage")
  public record Page(List<ScheduleView> schedules, long total, boolean hasMore, String nextCursor) {
    static Page of(ResourcePage<ScheduleView> page) {
      return new Page(page.items(), page.total(), page.hasMore(), page.nextCursor());
    }
  }
}
