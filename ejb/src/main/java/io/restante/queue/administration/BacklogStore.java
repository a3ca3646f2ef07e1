package io.restante.queue.administration;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/**
 * Recounts the ready and scheduled messages of a queue, and stores the numbers in table {@code
 * queue_counter}.
 */
@ApplicationScoped
class BacklogStore {
  /** A range of the primary key, because the index of inconsistent queues costs a look-up each. */
  private static final SqlStatement UNCOUNTED =
      new SqlStatement(
          "SELECT queue_id FROM queue_counter FORCE INDEX (PRIMARY)"
              + " WHERE queue_id > 0 AND NOT counted_stamp <=> stamp"
              + " AND stored_messages > in_flight_messages + dead_letter_messages"
              + " AND inconsistent_since IS NULL ORDER BY stored_messages LIMIT ?");

  /** Only unfinished messages have a body. */
  private static final SqlStatement COUNT =
      new SqlStatement(
          "SELECT COALESCE(SUM(m.state = 1), 0), COALESCE(SUM(m.state = 0), 0)"
              + " FROM queue_body b FORCE INDEX (PRIMARY)"
              + " STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
              + " ON m.queue_id = b.queue_id AND m.sequence = b.sequence WHERE b.queue_id = ?");

  private static final SqlStatement STORE =
      new SqlStatement(
          "UPDATE queue_counter SET ready_messages = ?, scheduled_messages = ?,"
              + " counted_stamp = stamp WHERE queue_id = ?");

  @PersistenceContext private EntityManager entities;

  /** Returns queues whose numbers are not known, the smallest first. Takes no lock. */
  List<Long> uncounted(int limit) {
    return UNCOUNTED.list(entities, ResultRow::number, limit);
  }

  /** Counts the messages of a locked queue. It takes a quarter of a second for 100,000. */
  void count(long queueId) {
    List<Long> counts =
        COUNT.list(entities, row -> List.of(row.number(), row.number()), queueId).get(0);
    STORE.execute(entities, counts.get(0), counts.get(1), queueId);
  }
}
