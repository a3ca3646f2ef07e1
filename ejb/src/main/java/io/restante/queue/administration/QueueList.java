package io.restante.queue.administration;

import io.restante.access.Capability;
import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueState;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.store.Queue;
import io.restante.resource.ListedKind;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The list of queues: tables {@code queue} and {@code queue_counter}. */
public final class QueueList implements ListedKind<QueueState> {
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
    return "queue r FORCE INDEX (queue_name) LEFT JOIN queue_counter c ON c.queue_id = r.id";
  }

  @Override
  public String columns() {
    return Sql.columns("r", Queue.COLUMNS) + ", " + Sql.columns("c", QueueCounterRow.COLUMNS);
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
        "storedMessages", "c.stored_messages",
        "inFlightMessages", "c.in_flight_messages",
        "deadLetterMessages", "c.dead_letter_messages");
  }

  @Override
  public QueueState read(String domain, String name, Row row) throws SQLException {
    Queue queue = new Queue(row);
    return queue.state(new QueueAddress(domain, name), new QueueCounterRow(row));
  }
}
