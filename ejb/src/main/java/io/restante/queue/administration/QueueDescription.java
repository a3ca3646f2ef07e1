package io.restante.queue.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.error.NotFoundException;
import io.restante.monitoring.gauge.GaugeDefinition;
import io.restante.monitoring.gauge.GaugedKind;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.DomainTotal;
import io.restante.monitoring.overview.NewDeadLetters;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.monitoring.sample.ChartSeries;
import io.restante.monitoring.sample.LastSampleStore;
import io.restante.monitoring.sample.SampledKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueState;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.store.Queue;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * Supplies the SQL by which the resource list, the samples, the gauges and the overview read
 * queues.
 */
@ApplicationScoped
public class QueueDescription
    implements ListedKind<ListedQueue>, SampledKind<QueueAddress>, OverviewPart {
  static final int SAMPLE_CODE = 1;
  static final List<Capability> READERS =
      List.of(Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT);

  /** The queue, its counters, its last sample and its forward. */
  static final String TABLES =
      "queue r FORCE INDEX (queue_name) LEFT JOIN queue_counter c ON c.queue_id = r.id"
          + LastSampleStore.join(SAMPLE_CODE, "r.id")
          + " LEFT JOIN queue_forward f ON f.queue_id = r.id";

  static final String DEAD = "c.dead_letter_messages";

  private static final String STORED = "c.stored_messages";
  private static final String IN_FLIGHT = "c.in_flight_messages";
  private static final String OLDEST =
      "IF(" + BacklogAgeSql.HAS_READY + ", s.oldest_seconds, NULL)";
  private static final String SENT = "COALESCE(s.sent DIV s.minutes, 0)";
  private static final String FINISHED = "COALESCE(s.finished DIV s.minutes, 0)";

  private static final String WAITING =
      "(c.stored_messages - c.in_flight_messages - c.dead_letter_messages)";

  /** The failed messages that wait for room among the dead letters. 0 until they are counted. */
  static final String PENDING =
      "IF(c.counted_stamp <=> c.stamp, GREATEST(0, "
          + WAITING
          + " - c.ready_messages - c.scheduled_messages), 0)";

  static final String DEAD_AND_PENDING = "(" + DEAD + " + " + PENDING + ")";

  private static final String QUOTA_PERCENTS =
      """
      100 * c.stored_messages DIV r.max_stored_messages,
        100 * c.stored_bytes DIV r.max_stored_bytes,
        COALESCE(100 * c.dead_letter_messages DIV NULLIF(r.max_dead_letter_messages, 0), 0),
        COALESCE(100 * c.dead_letter_bytes DIV NULLIF(r.max_dead_letter_bytes, 0), 0)""";

  private static final String FULL_PERCENT = "GREATEST(" + QUOTA_PERCENTS + ")";

  private static final String FULLEST_QUOTA =
      """
      ELT(FIELD(%s, %s),
        'maxStoredMessages', 'maxStoredBytes', 'maxDeadLetterMessages', 'maxDeadLetterBytes')"""
          .formatted(FULL_PERCENT, QUOTA_PERCENTS);

  /** The time at which the oldest message became ready, exact to the delay of a round. */
  private static final String READY_SINCE =
      "(SELECT o.last_at FROM sample_round o WHERE o.slot = 1) - INTERVAL s.oldest_seconds SECOND";

  private static final AttentionCondition NOT_RECEIVED =
      AttentionCondition.of(
              AttentionReason.NOT_RECEIVED,
              "(s.oldest_seconds >= 300 AND NOT r.paused AND c.next_fence - 1 = s.total_leased"
                  + " AND (s.leased_at IS NULL OR s.leased_at <= clock.now - INTERVAL 5 MINUTE) AND "
                  + BacklogAgeSql.HAS_READY
                  + ")")
          .withCount("IF(c.counted_stamp <=> c.stamp, c.ready_messages, " + WAITING + ")")
          .withSince("GREATEST(%1$s, COALESCE(s.leased_at, %1$s))".formatted(READY_SINCE));

  /** If an earlier build has paused a queue, the time is unknown. */
  private static final AttentionCondition PAUSED =
      AttentionCondition.of(
              AttentionReason.PAUSED,
              "(r.paused AND "
                  + WAITING
                  + " > 0"
                  + " AND (r.paused_at IS NULL OR r.paused_at <= clock.now - INTERVAL 1 HOUR))")
          .withCount(WAITING)
          .withSince("r.paused_at");

  private static final String COUNTERS =
      """
      SELECT c.queue_id AS id, c.sent_messages AS sent, c.next_fence - 1 AS leased,
          NULL AS finished, c.parked_messages AS parked, c.stored_messages AS stored,
          c.dead_letter_messages AS dead,
          %s AS oldest_seconds,
        c.expired_messages AS expired
        FROM queue_counter c FORCE INDEX (PRIMARY)
      """
          .formatted(BacklogAgeSql.SECONDS);

  @Inject private QueueStore queues;
  @Inject private NewDeadLetters deadLetters;
  @Inject private DispatchGate gate;

  @Override
  public String collection() {
    return "queues";
  }

  @Override
  public List<Capability> readers() {
    return READERS;
  }

  @Override
  public String tables() {
    return TABLES;
  }

  @Override
  public String columns() {
    return String.join(
        ", ",
        SqlStatement.columns("r", Queue.COLUMNS),
        SqlStatement.columns("c", QueueCounterRow.COLUMNS),
        OLDEST,
        SENT,
        FINISHED,
        "f.failures");
  }

  @Override
  public String paused() {
    return "r.paused";
  }

  @Override
  public String inconsistentSince() {
    return "c.inconsistent_since";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of(
        "storedMessages",
        STORED,
        "inFlightMessages",
        IN_FLIGHT,
        "deadLetterMessages",
        DEAD,
        "oldestSeconds",
        "COALESCE(" + OLDEST + ", -1)",
        "sentPerMinute",
        SENT,
        "finishedPerMinute",
        FINISHED);
  }

  @Override
  public ListedQueue read(String domain, String name, ResultRow row) throws SQLException {
    Queue queue = new Queue(row);
    QueueState state = queue.state(new QueueAddress(domain, name), new QueueCounterRow(row));
    return new ListedQueue(
        state.withOldestSeconds(row.numberOrNull()),
        row.number(),
        row.number(),
        forward(row.numberOrNull()));
  }

  private static ListedQueue.ForwardHealth forward(Long failures) {
    if (failures == null) {
      return null;
    }
    return failures == 0 ? ListedQueue.ForwardHealth.OK : ListedQueue.ForwardHealth.FAILING;
  }

  @Override
  public Source source() {
    return new Source(SAMPLE_CODE, "queue", COUNTERS, EnumSet.allOf(ChartSeries.class), true);
  }

  @Override
  public long requireId(Caller caller, QueueAddress address) {
    return queues.find(address).orElseThrow(NotFoundException::new).id();
  }

  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Named(
        "queue",
        "queues",
        "queue_counter c FORCE INDEX (PRIMARY) STRAIGHT_JOIN queue r ON r.id = c.queue_id LEFT JOIN queue_forward f ON f.queue_id = c.queue_id",
        "c.queue_id",
        Map.of("name", "r.name"),
        List.of(
            GaugeDefinition.sum(
                "stored_messages",
                "Unfinished messages, with those in flight and dead letters",
                STORED),
            GaugeDefinition.sum("in_flight_messages", "Leased messages", IN_FLIGHT),
            GaugeDefinition.sum(
                "dead_letter_messages",
                "Dead letters, with those that wait for room",
                DEAD_AND_PENDING),
            GaugeDefinition.sum(
                "expired_messages", "Messages that have expired so far", "c.expired_messages"),
            GaugeDefinition.largest(
                "oldest_ready_seconds",
                "Time for which the oldest ready message has waited, or 0",
                "COALESCE(" + BacklogAgeSql.SECONDS + ", 0)"),
            GaugeDefinition.quota("Used share of the fullest quota", FULL_PERCENT),
            GaugeDefinition.sum("paused", "1 if the queue is paused", paused()),
            GaugeDefinition.sum(
                "forward_failing",
                "1 if the forward of the queue backs off",
                "IF(f.queue_id IS NULL, NULL, f.failing_since IS NOT NULL)")));
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    deadLetters.check(
        overview,
        overview
            .rows(this)
            .sum(
                Map.of(
                    DomainTotal.STORED_MESSAGES, STORED,
                    DomainTotal.IN_FLIGHT_MESSAGES, IN_FLIGHT,
                    DomainTotal.DEAD_LETTER_MESSAGES, DEAD_AND_PENDING)),
        new NewDeadLetters.Counters(SAMPLE_CODE, "c.parked_messages", DEAD),
        // In a pause of the installation, no consumer can receive.
        gate.isRunning() ? NOT_RECEIVED : NOT_RECEIVED.and("FALSE"),
        AttentionCondition.since(AttentionReason.INCONSISTENT, inconsistentSince()),
        AttentionCondition.nearlyFull(FULL_PERCENT).withQuota(FULLEST_QUOTA),
        PAUSED);
  }
}
