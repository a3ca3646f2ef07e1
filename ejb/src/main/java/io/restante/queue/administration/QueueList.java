package io.restante.queue.administration;

import io.restante.access.Capability;
import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueState;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.store.Queue;
import io.restante.resource.ListedKind;
import io.restante.sample.LastSamples;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The list of queues: tables {@code queue} and {@code queue_counter}, the last sample and the
 * forward.
 */
public final class QueueList implements ListedKind<ListedQueue> {
  private static final String OLDEST = "IF(" + QueueSamples.HAS_READY + ", s.oldest_seconds, NULL)";
  private static final String SENT = "COALESCE(s.sent DIV s.minutes, 0)";
  private static final String FINISHED = "COALESCE(s.finished DIV s.minutes, 0)";

  @Override
  public String collection() {
    return "queues";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT);
  }

  @Override
  public String tables() {
    return "queue r FORCE INDEX (queue_name) LEFT JOIN queue_counter c ON c.queue_id = r.id"
        + LastSamples.join(QueueSamples.CODE, "r.id")
        + " LEFT JOIN queue_forward f ON f.queue_id = r.id";
  }

  @Override
  public String columns() {
    return String.join(
        ", ",
        Sql.columns("r", Queue.COLUMNS),
        Sql.columns("c", QueueCounterRow.COLUMNS),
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
  public String inconsistent() {
    return "c.inconsistent_since IS NOT NULL";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of(
        "storedMessages",
        "c.stored_messages",
        "inFlightMessages",
        "c.in_flight_messages",
        "deadLetterMessages",
        "c.dead_letter_messages",
        "oldestSeconds",
        "COALESCE(" + OLDEST + ", -1)",
        "sentPerMinute",
        SENT,
        "finishedPerMinute",
        FINISHED);
  }

  @Override
  public ListedQueue read(String domain, String name, Row row) throws SQLException {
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
}
