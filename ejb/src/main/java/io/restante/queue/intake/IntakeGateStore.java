package io.restante.queue.intake;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Provides the read-write lock of a queue's intake, the staging table for sends that bypass the
 * lock of the queue. The read-write lock is a row of table {@code queue_gate}, called the gate.
 *
 * <p>A sender holds a shared lock on the gate from its insert into the intake until its commit. So
 * a transaction with the exclusive lock sees all rows of the intake. It takes this lock before that
 * of the queue's counters. Senders never wait for it.
 *
 * <p>The gate also has the epoch, a number under which senders insert their rows. A new epoch lets
 * searches skip the deleted rows of earlier ones.
 */
@ApplicationScoped
public class IntakeGateStore {
  /** A counted version could come a second time after a restore. */
  private static final String RANDOM_VERSION = "FLOOR(RAND() * 9000000000000000000)";

  private static final SqlStatement INSERT =
      new SqlStatement(
          "INSERT INTO queue_gate (queue_id, version, epoch) VALUES (?, "
              + RANDOM_VERSION
              + ", 1)");
  private static final SqlStatement SET_HAS_GATE =
      new SqlStatement("UPDATE queue_counter SET has_gate = TRUE WHERE queue_id = ?");
  private static final SqlStatement RENEW_ALL =
      new SqlStatement("UPDATE queue_gate SET version = " + RANDOM_VERSION);
  private static final SqlStatement RENEW =
      new SqlStatement(RENEW_ALL.text() + " WHERE queue_id = ?");
  private static final SqlStatement READ =
      new SqlStatement("SELECT epoch FROM queue_gate WHERE queue_id = ?");
  private static final SqlStatement LOCK_WITH_TIMEOUT =
      new SqlStatement(READ.text() + " FOR UPDATE WAIT 1");
  private static final SqlStatement NEXT_EPOCH =
      new SqlStatement("UPDATE queue_gate SET epoch = epoch + 1 WHERE queue_id = ?");
  private static final SqlStatement EPOCHS =
      new SqlStatement("SELECT DISTINCT epoch FROM queue_intake WHERE queue_id = ?");
  private static final SqlStatement DELETE_EPOCH =
      new SqlStatement("DELETE FROM queue_intake WHERE queue_id = ? AND epoch = ?");
  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM queue_gate WHERE queue_id = ?");

  /**
   * A timer searches this number of earlier epochs. Galera does not replicate the lock of a sender.
   * So during a change of the writer, a row can be committed after the end of its epoch.
   */
  private static final int LATE_EPOCHS = 16;

  /** Counts the rows that no batch and no timer would find. {@code ?1} is the id of the queue. */
  public static final String FAULTS =
      """
      (SELECT COUNT(*) FROM queue_intake i JOIN queue_counter n ON n.queue_id = i.queue_id
        LEFT JOIN queue_gate g ON g.queue_id = i.queue_id
        WHERE i.queue_id = ?1 AND NOT (n.has_gate
          AND COALESCE(i.epoch BETWEEN GREATEST(1, g.epoch - %d) AND g.epoch, FALSE)))"""
          .formatted(LATE_EPOCHS);

  /** Each search is for one epoch, so it passes no deleted row of the earlier ones. */
  private static final SqlStatement WITH_LATE_ROWS =
      new SqlStatement(
          """
          SELECT DISTINCT g.queue_id FROM queue_gate g
            STRAIGHT_JOIN JSON_TABLE('%s', '$[*]' COLUMNS (back INT PATH '$')) k ON k.back < g.epoch
            STRAIGHT_JOIN queue_intake i FORCE INDEX (PRIMARY)
              ON i.queue_id = g.queue_id AND i.epoch = g.epoch - k.back
            WHERE g.epoch > 1 LIMIT 100
          """
              .formatted(IntStream.rangeClosed(1, LATE_EPOCHS).boxed().toList()));

  private static final SqlStatement MOVE_LATE =
      SqlStatement.numbered(
          "UPDATE queue_intake SET epoch = ?2 WHERE queue_id = ?1"
              + " AND epoch >= GREATEST(1, ?2 - %d) AND epoch < ?2".formatted(LATE_EPOCHS));

  private static final SqlStatement HAS_FAULTS = SqlStatement.numbered("SELECT " + FAULTS + " > 0");
  private static final SqlStatement GATHER =
      SqlStatement.numbered(
          "UPDATE queue_intake SET epoch = (SELECT g.epoch FROM queue_gate g WHERE g.queue_id = ?1)"
              + " WHERE queue_id = ?1");

  @PersistenceContext private EntityManager entities;

  /**
   * Gives a locked queue its gate. Returns false if it had one. The caller must give the queue a
   * new stamp.
   */
  public boolean add(long queueId) {
    SET_HAS_GATE.execute(entities, queueId);
    // An insert of an existing row would wait for a transaction that has locked it.
    return READ.list(entities, ResultRow::number, queueId).isEmpty()
        && INSERT.execute(entities, queueId) == 1;
  }

  /**
   * Locks a gate, and gives it a new version. So senders must take a new snapshot of the queue.
   * Returns false if the queue has no gate.
   */
  public boolean renew(long queueId) {
    return RENEW.execute(entities, queueId) > 0;
  }

  /** Locks all gates, and gives them new versions. */
  public void renewAll() {
    RENEW_ALL.execute(entities);
  }

  /** Locks a gate, and fails after a second. Returns false if the queue has no gate. */
  public boolean lockSoon(long queueId) {
    return !LOCK_WITH_TIMEOUT.list(entities, ResultRow::number, queueId).isEmpty();
  }

  /** Begins the next epoch. Gate and counters must be locked, and the intake must be empty. */
  public void nextEpoch(long queueId) {
    NEXT_EPOCH.execute(entities, queueId);
  }

  /** Returns queues with rows in an epoch that has ended. Takes no lock. */
  public List<Long> withLateRows() {
    return WITH_LATE_ROWS.list(entities, ResultRow::number);
  }

  /** Locks a gate, and moves the late rows into its epoch. Fails after a second. */
  public void moveLateRows(long queueId) {
    LOCK_WITH_TIMEOUT
        .list(entities, ResultRow::number, queueId)
        .forEach(epoch -> MOVE_LATE.execute(entities, queueId, epoch));
  }

  /** Lets batches find all rows of the intake of a locked queue again. */
  public void repair(long queueId) {
    if (HAS_FAULTS.list(entities, ResultRow::flag, queueId).get(0)) {
      add(queueId);
      GATHER.execute(entities, queueId);
    }
  }

  /**
   * Deletes a locked gate with its intake. Names the epochs, because a sender that has found the
   * gate locked holds a row without one, and waits for the counters.
   */
  public void delete(long queueId) {
    for (long epoch : EPOCHS.list(entities, ResultRow::number, queueId)) {
      DELETE_EPOCH.execute(entities, queueId, epoch);
    }
    DELETE.execute(entities, queueId);
  }
}
