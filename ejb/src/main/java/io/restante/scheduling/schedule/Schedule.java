package io.restante.scheduling.schedule;

import io.restante.access.Caller;
import io.restante.engine.resource.ResourceKind;
import io.restante.identifier.Times;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.precondition.SettingsTag;
import io.restante.queue.QueueAddress;
import io.restante.schedule.Occurrence;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.ScheduleDetails;
import io.restante.schedule.SchedulePlan;
import io.restante.schedule.SchedulePolicy;
import io.restante.schedule.ScheduleState;
import io.restante.scheduling.due.DueWork;
import io.restante.scheduling.due.SendContext;
import io.restante.scheduling.schedule.HistoryEntry.Source;
import io.restante.scheduling.schedule.plan.Timetable;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A schedule, which sends a stored item at the times of a cron expression or a period, or once.
 * Instances are read by SQL, and belong to one thread. A request merges its changes; due work
 * stores only the {@link ScheduleProgress} (ADR 22).
 */
@Entity
@Table(name = "schedule")
class Schedule {
  /** The columns of {@code schedule r}. A join would lock the domain, too. */
  static final String COLUMNS =
      "r.id, r.domain_id, r.name, r.revision, r.runs_as, r.target, r.content_bytes, r.plan_type,"
          + " r.plan, r.time_zone, r.starts_at, r.ends_at, r.catch_up, r.grace_seconds,"
          + " r.ttl_seconds, r.spread_seconds, r.overlap, r.paused_at, r.paused_by, r.note, "
          + SqlStatement.columns("r", ScheduleProgress.COLUMNS)
          + ", (SELECT d.name FROM domain d WHERE d.id = r.domain_id)";

  private static final int SHOWN_OCCURRENCES = 5;

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "domain_id")
  private long domainId;

  private String name;

  private long revision;

  @Column(name = "runs_as")
  private String runsAs;

  private String target;

  @Column(name = "content_bytes")
  private int contentBytes;

  @Enumerated(EnumType.STRING)
  @Column(name = "plan_type")
  private SchedulePlan.Type planType;

  private String plan;

  @Column(name = "time_zone")
  private String timeZone;

  @Column(name = "starts_at")
  private Instant startsAt;

  @Column(name = "ends_at")
  private Instant endsAt;

  @Column(name = "catch_up")
  private int catchUp;

  @Column(name = "grace_seconds")
  private int graceSeconds;

  @Column(name = "ttl_seconds")
  private int ttlSeconds;

  @Column(name = "spread_seconds")
  private int spreadSeconds;

  @Enumerated(EnumType.STRING)
  private SchedulePolicy.Overlap overlap;

  @Column(name = "paused_at")
  private Instant pausedAt;

  @Column(name = "paused_by")
  private String pausedBy;

  private String note;

  @Embedded private ScheduleProgress progress;
  @Transient private String domain;

  protected Schedule() {}

  /** Creates a schedule with revision 0, which has no plan yet. */
  Schedule(long domainId, ScheduleAddress address) {
    this.domainId = domainId;
    this.domain = address.domain();
    this.name = address.schedule();
    this.progress = new ScheduleProgress();
  }

  Schedule(ResultRow row) throws SQLException {
    id = row.number();
    domainId = row.number();
    name = row.text();
    revision = row.number();
    runsAs = row.text();
    target = row.text();
    contentBytes = row.integer();
    planType = SchedulePlan.Type.valueOf(row.text());
    plan = row.text();
    timeZone = row.text();
    startsAt = row.instant();
    endsAt = row.instant();
    catchUp = row.integer();
    graceSeconds = row.integer();
    ttlSeconds = row.integer();
    spreadSeconds = row.integer();
    overlap = SchedulePolicy.Overlap.valueOf(row.text());
    pausedAt = row.instant();
    pausedBy = row.text();
    note = row.text();
    progress = new ScheduleProgress(row);
    domain = row.text();
  }

  long id() {
    return id;
  }

  ScheduleAddress address() {
    return new ScheduleAddress(domain, name);
  }

  long revision() {
    return revision;
  }

  Caller runsAs() {
    return new Caller(runsAs);
  }

  ScheduleProgress progress() {
    return progress;
  }

  boolean isPaused() {
    return pausedAt != null;
  }

  /** Returns the plan. Before the first change, all its fields are null. */
  SchedulePlan plan() {
    return new SchedulePlan(planType, plan, timeZone, startsAt, endsAt);
  }

  SchedulePolicy policy() {
    return overlap == null
        ? SchedulePolicy.DEFAULT
        : new SchedulePolicy(catchUp, graceSeconds, ttlSeconds, spreadSeconds, overlap);
  }

  /** Returns the target, if it is a queue. */
  Optional<QueueAddress> queue() {
    String queues = ResourceKind.QUEUE.path("");
    return target.startsWith(queues)
        ? Optional.of(new QueueAddress(domain, target.substring(queues.length())))
        : Optional.empty();
  }

  /** Returns how many occurrences one transaction may send, if this many schedules share it. */
  int share(int schedules) {
    return Math.max(
        1, Math.min(DueWork.BATCH_SIZE, DueWork.BATCH_BYTES / contentBytes) / schedules);
  }

  /** Returns the delay of all occurrences. It is the same on all nodes. */
  Duration delay() {
    return Duration.ofSeconds(
        new SplittableRandom((domain + name).hashCode()).nextInt(spreadSeconds + 1));
  }

  /** Replaces the plan. Its past instants are not due. */
  void replacePlan(SchedulePlan wanted, Instant now) {
    planType = wanted.type();
    plan = wanted.expression();
    timeZone = wanted.timeZone();
    startsAt = wanted.from();
    endsAt = wanted.until();
    progress.moveAfter(now, Timetable.of(wanted), now);
  }

  /** Stores the other settings of a request, and raises the revision. */
  void change(Caller caller, SchedulePolicy policy, String newTarget, int bytes) {
    revision++;
    runsAs = caller.principalId();
    target = newTarget;
    contentBytes = bytes;
    catchUp = policy.catchUp();
    graceSeconds = policy.graceSeconds();
    ttlSeconds = policy.ttlSeconds();
    spreadSeconds = policy.spreadSeconds();
    overlap = policy.overlap();
  }

  void pause(Caller caller, String reason, Instant now) {
    revision++;
    pausedAt = now;
    pausedBy = caller.principalId();
    note = reason;
    updateDueAt();
  }

  void resume() {
    revision++;
    pausedAt = null;
    pausedBy = null;
    note = null;
    progress.accept();
    updateDueAt();
  }

  /** Lets the nodes look at the schedule when its next instant is due, also after a refusal. */
  void updateDueAt() {
    progress.dueAt(
        isPaused() || progress.nextAt() == null
            ? null
            : Times.atMostLast(progress.nextAt().plus(delay())));
  }

  String messageId(Source origin, Instant dueAt) {
    return name + "@" + origin.format(dueAt);
  }

  SendContext origin(Source source, Instant dueAt) {
    return origin(runsAs(), source, dueAt);
  }

  SendContext origin(Caller sender, Source source, Instant dueAt) {
    return new SendContext(
        sender,
        domain,
        name,
        messageId(source, dueAt),
        Map.of("restante.schedule", name, "restante.dueAt", source.format(dueAt)),
        source == Source.PLANNED && ttlSeconds > 0 ? dueAt.plusSeconds(ttlSeconds) : null);
  }

  Occurrence occurrence(Source origin, Instant dueAt, boolean moved) {
    return new Occurrence(
        dueAt.atZone(ZoneId.of(timeZone)).toOffsetDateTime(), messageId(origin, dueAt), moved);
  }

  List<Occurrence> next(Instant after, int count) {
    Timetable timetable = Timetable.of(plan());
    return timetable
        .allAfter(after)
        .limit(count)
        .map(dueAt -> occurrence(Source.PLANNED, dueAt, timetable.isMoved(dueAt)))
        .toList();
  }

  ScheduleDetails details(Instant now) {
    return new ScheduleDetails(
        name,
        revision,
        state(),
        plan(),
        policy(),
        target,
        runsAs,
        isPaused() ? new ScheduleDetails.Pause(pausedAt, pausedBy, note) : null,
        progress.refusal(),
        next(now, SHOWN_OCCURRENCES));
  }

  TaggedSchedule tagged(Instant now) {
    return new TaggedSchedule(details(now), etag());
  }

  /**
   * A schedule has no time of creation, so its id tells it from a successor. A restore lets ids be
   * used again, so the tag also covers the settings.
   */
  String etag() {
    return SettingsTag.hash(id, revision, plan(), policy(), target, runsAs);
  }

  private ScheduleState state() {
    if (progress.nextAt() == null) {
      return ScheduleState.ENDED;
    }
    if (isPaused()) {
      return ScheduleState.PAUSED;
    }
    return progress.refusal() == null ? ScheduleState.ACTIVE : ScheduleState.REFUSED;
  }
}
