package io.restante.test.queue;

import io.restante.test.contract.ResourceRows;
import io.restante.test.request.Rows;

/** The rows of a queue in the shared server's database. Tests change them as no route can. */
public final class QueueRows {

  private QueueRows() {}

  /** Executes an update, which has %d in place of the id of the queue. Fails if no row changes. */
  static void change(RestQueue queue, String sql) {
    Rows.change(sql.formatted(key(queue)));
  }

  /** Counts the messages that match the condition. */
  static long count(RestQueue queue, String condition) {
    return Rows.count(
        "SELECT COUNT(*) FROM queue_message WHERE queue_id = ? AND " + condition, key(queue));
  }

  public static long key(RestQueue queue) {
    return ResourceRows.of("queue", queue.domain(), queue.name()).key();
  }
}
