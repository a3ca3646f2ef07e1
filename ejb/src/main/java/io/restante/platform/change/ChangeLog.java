package io.restante.platform.change;

import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.pool.IdleTransactionLimit;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Appends the changes of a transaction to the table {@code change_log}, and evicts them from the
 * caches of this node when the transaction has ended.
 *
 * <p>The transaction locks the row of {@code change_counter} after all its other statements, and
 * then only rows of the log. So this lock is in no deadlock. A crash leaves the change with its
 * row, or neither. All writers wait for this lock, so no transaction of an application may take it,
 * and the database takes it from a frozen node.
 */
@ApplicationScoped
public class ChangeLog {
  /** The size of the ring buffer. */
  private static final int SLOTS = 10_000;

  private static final SqlStatement COUNT =
      SqlStatement.numbered(
          """
          INSERT INTO change_counter (id, number, stamp) VALUES (1, ?1, ?2)
          ON DUPLICATE KEY UPDATE number = number + ?1, stamp = ?2
          """);
  private static final SqlStatement APPEND =
      new SqlStatement(
          """
          INSERT INTO change_log (slot, number, stamp, kind, changed_id)
          SELECT (c.number + 1 - k.n) MOD %d, c.number + 1 - k.n, c.stamp, k.kind, k.id
          FROM change_counter c JOIN JSON_TABLE(?, '$[*]' COLUMNS (
            n FOR ORDINALITY, kind VARCHAR(16) PATH '$[0]', id VARCHAR(36) PATH '$[1]')) k
          WHERE c.id = 1
          ON DUPLICATE KEY UPDATE number = VALUES(number), stamp = VALUES(stamp),
            kind = VALUES(kind), changed_id = VALUES(changed_id)
          """
              .formatted(SLOTS));

  @PersistenceContext private EntityManager entities;
  @Inject private ChangeTracker tracker;
  @Inject private IdleTransactionLimit idleLimit;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /** Adds a change to the current transaction. Runs no statement before the commit. */
  public void record(Change change) {
    pending().changes.add(change);
  }

  /** Runs an action when the current transaction has ended, and this node knows the change. */
  public void record(Change change, Runnable afterEviction) {
    record(change);
    pending().actions.add(afterEviction);
  }

  private PendingChanges pending() {
    PendingChanges pending = (PendingChanges) transaction.getResource(PendingChanges.class);
    if (pending == null) {
      pending = new PendingChanges();
      transaction.registerInterposedSynchronization(pending);
      transaction.putResource(PendingChanges.class, pending);
    }
    return pending;
  }

  private final class PendingChanges implements Synchronization {
    private final Set<Change> changes = new LinkedHashSet<>();
    private final List<Runnable> actions = new ArrayList<>();

    @Override
    public void beforeCompletion() {
      String rows =
          JsonList.of(
              changes,
              (change, json) ->
                  json.writeStartArray().write(change.kind()).write(change.id()).writeEnd());
      idleLimit.apply();
      entities.flush();
      COUNT.execute(entities, changes.size(), ThreadLocalRandom.current().nextLong());
      APPEND.execute(entities, rows);
    }

    /** Ignores the status, because a commit that has failed may have taken place. */
    @Override
    public void afterCompletion(int status) {
      tracker.apply(changes);
      actions.forEach(Runnable::run);
    }
  }
}
