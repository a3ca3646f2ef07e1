package io.restante.queue.message;

import io.restante.platform.database.ResultRow;
import io.restante.queue.MessageState;
import io.restante.queue.QueueBacklog;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/**
 * The numbers of ready and scheduled messages of a queue. Earlier builds do not update them, so
 * they are true only for one stamp of the queue: the random version that each change renews. No
 * decision depends on them.
 */
@Embeddable
public class BacklogCounts {
  @Column(name = "ready_messages", updatable = false)
  private long ready;

  @Column(name = "scheduled_messages", updatable = false)
  private long scheduled;

  @Column(name = "counted_stamp", updatable = false)
  private Long countedStamp;

  protected BacklogCounts() {}

  /** Reads the next columns of a row, in the order of {@link QueueCounterRow#COLUMNS}. */
  BacklogCounts(ResultRow row) throws SQLException {
    ready = row.number();
    scheduled = row.number();
    countedStamp = row.numberOrNull();
  }

  QueueBacklog at(long stamp) {
    return isFor(stamp) ? new QueueBacklog(ready, scheduled, null, null) : QueueBacklog.UNKNOWN;
  }

  /** Begins with a queue in which no message waits. */
  void clear(long stamp) {
    ready = 0;
    scheduled = 0;
    countedStamp = stamp;
  }

  void add(MessageState state, int messages) {
    ready += state == MessageState.READY ? messages : 0;
    scheduled += state == MessageState.SCHEDULED ? messages : 0;
  }

  /** Keeps the numbers true for the next stamp, if they were true for the last one. */
  void follow(long last, long next) {
    countedStamp = isFor(last) ? (Long) next : null;
  }

  void copy(BacklogCounts other) {
    ready = other.ready;
    scheduled = other.scheduled;
  }

  List<?> values() {
    return Arrays.asList(ready, scheduled, countedStamp);
  }

  private boolean isFor(long stamp) {
    return countedStamp != null && countedStamp == stamp;
  }
}
