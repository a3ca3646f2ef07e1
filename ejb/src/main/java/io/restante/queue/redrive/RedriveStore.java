package io.restante.queue.redrive;

import io.restante.error.NotFoundException;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import io.restante.platform.database.entity.EntityLookup;
import io.restante.queue.deadletter.DeadLetterCopies;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Table {@code queue_redrive}: unique by job id, indexed by the time of the next batch.
 *
 * <p>A transaction that runs a batch, or deletes the queue, locks the counters of the queue first,
 * then the row of the job. A transaction that postpones or stops a job locks only its row.
 */
@ApplicationScoped
public class RedriveStore {
  public static final TimeIndex FINISHED =
      TimeIndex.of("queue_redrive", "queue_redrive_finished", "finished_at");

  private static final String COUNT =
      """
      SELECT COUNT(*), COALESCE(SUM(m.expires_at <= ?1), 0) FROM %s
        AND (?3 IS NULL OR COALESCE(m.reason, '') = ?3) AND (?4 IS NULL OR m.ordering_key = ?4)
        AND (?5 IS NULL OR m.enqueued_at >= ?5) AND (?6 IS NULL OR m.enqueued_at < ?6)
      """;

  private static final SqlStatement COUNT_DEAD =
      SqlStatement.numbered(
          COUNT.formatted(
              """
          queue_place p FORCE INDEX (PRIMARY) STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)
            ON m.queue_id = p.queue_id AND m.sequence = p.sequence
            WHERE p.queue_id = ?2 AND p.state = 4
          """));

  /** Pending messages have no places, so this reads all unfinished messages of the queue. */
  private static final SqlStatement COUNT_WITH_PENDING =
      SqlStatement.numbered(
          COUNT.formatted(
              "queue_body b FORCE INDEX (PRIMARY) STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
                  + " ON m.queue_id = b.queue_id AND m.sequence = b.sequence WHERE b.queue_id = ?2"
                  + " AND m.state IN (4, 7)"));

  /** Only unfinished messages have a body. */
  private static final SqlStatement COUNT_COPIES =
      SqlStatement.numbered(
          COUNT.formatted(
              "queue_body b FORCE INDEX (PRIMARY) STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
                  + " ON m.queue_id = b.queue_id AND m.sequence = b.sequence WHERE b.queue_id = ?2"
                  + " AND m.state <> 2 AND m.hops > 0 AND m.message_id REGEXP '"
                  + DeadLetterCopies.ID_END
                  + "'"));

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;

  /**
   * A redrive job that is due, with its queue, its principal, and the name of its target or null.
   */
  record Due(long id, long queueId, String principalId, String to, boolean toSource) {}

  /** The effect that a redrive job would have now. */
  record Count(long redriven, long skipped) {}

  void add(RedriveJob job) {
    entities.persist(job);
  }

  Optional<RedriveJob> find(long queueId, String redriveId) {
    return entities
        .createQuery(
            "select r from RedriveJob r where r.redriveId = :id and r.queueId = :queue",
            RedriveJob.class)
        .setParameter("id", redriveId)
        .setParameter("queue", queueId)
        .getResultStream()
        .findFirst();
  }

  /** Returns the newest jobs of a queue, read without a lock. */
  List<RedriveJob> newest(long queueId, int limit) {
    return entities
        .createQuery(
            "select r from RedriveJob r where r.queueId = :queue order by r.id desc",
            RedriveJob.class)
        .setParameter("queue", queueId)
        .setMaxResults(limit)
        .getResultList();
  }

  /** Locks a job by its primary key, as a batch does. Another index could cause a deadlock. */
  Optional<RedriveJob> lock(long queueId, String redriveId) {
    return entities
        .createQuery(
            "select r.id from RedriveJob r where r.redriveId = :id and r.queueId = :queue",
            Long.class)
        .setParameter("id", redriveId)
        .setParameter("queue", queueId)
        .getResultList()
        .stream()
        .findFirst()
        .flatMap(this::lock);
  }

  /** Reads a job without a lock. It is detached, so that a later lock reads the row again. */
  Optional<RedriveJob> peek(long id) {
    Optional<RedriveJob> job =
        Optional.ofNullable(EntityLookup.find(entities, RedriveJob.class, id));
    job.ifPresent(entities::detach);
    return job;
  }

  Optional<RedriveJob> lock(long id) {
    return Optional.ofNullable(EntityLookup.lock(entities, RedriveJob.class, id));
  }

  /** Returns due redrive jobs, read without a lock. */
  List<Due> due(Instant now, int max) {
    return entities
        .createQuery(
            "select new io.restante.queue.redrive.RedriveStore$Due("
                + "r.id, r.queueId, r.principalId, r.toQueue, r.toSource)"
                + " from RedriveJob r where r.nextAt <= :now order by r.nextAt",
            Due.class)
        .setParameter("now", now)
        .setMaxResults(max)
        .getResultList();
  }

  /** Counts the dead letters that a job would select, without a lock. */
  Count count(long queueId, RedriveOptions options, boolean withPending, Instant now) {
    RedriveFilter filter = options.filter();
    SqlStatement.RowMapper<Count> count =
        row -> {
          long found = row.number();
          long expired = row.number();
          return new Count(found - expired, expired);
        };
    SqlStatement ofParked = withPending ? COUNT_WITH_PENDING : COUNT_DEAD;
    return (options.toSource() ? COUNT_COPIES : ofParked)
        .list(
            entities,
            count,
            now,
            queueId,
            filter.reason(),
            filter.orderingKey(),
            filter.firstSeenFrom(),
            filter.firstSeenBefore())
        .get(0);
  }

  /**
   * Returns a place behind all dead letters of the queue, read without a lock.
   *
   * @throws NotFoundException if the queue was deleted
   */
  long lastParked(long queueId) {
    return entities
            .createQuery(
                "select u.nextSequence from QueueCounterRow u where u.queueId = :queue", Long.class)
            .setParameter("queue", queueId)
            .getResultStream()
            .findFirst()
            .orElseThrow(NotFoundException::new)
        - 1;
  }

  /** Deletes up to {@code limit} jobs that were finished up to a time. Returns how many. */
  public int prune(Instant until, int limit) {
    return oldestEntries.delete(FINISHED, until, limit);
  }
}
