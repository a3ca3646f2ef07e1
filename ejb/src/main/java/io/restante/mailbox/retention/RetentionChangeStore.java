package io.restante.mailbox.retention;

import io.restante.mailbox.administration.MailboxPattern;
import io.restante.mailbox.administration.TtlReduction;
import io.restante.mailbox.retention.RetentionChangeState.Stage;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tables {@code retention_change} (unique by change id, indexed by state) and {@code
 * retention_change_mailbox} (clustered by change and mailbox), which has the mailboxes that are not
 * finished.
 *
 * <p>A transaction locks the row of a change first, then that of the mailbox, then its envelopes.
 * No transaction that has locked a mailbox locks a change afterwards.
 */
@ApplicationScoped
class RetentionChangeStore {
  /**
   * Finds the envelopes of a change. It is one statement, so that it sees one moment. Under READ
   * COMMITTED, it does not lock what it reads. It reads every envelope of the mailboxes.
   */
  private static final SqlStatement PREVIEW =
      SqlStatement.numbered(
          """
          INSERT INTO retention_change_mailbox (change_key, mailbox_id, last_sequence, done_sequence,
            remove_count, remove_bytes, remove_oldest, remove_newest,
            shorten_count, shorten_bytes, shorten_oldest, shorten_newest)
          SELECT ?1, e.mailbox_id, MAX(e.sequence), 0,
            SUM(e.accepted_at <= ?2), SUM(IF(e.accepted_at <= ?2, e.body_bytes, 0)),
            MIN(IF(e.accepted_at <= ?2, e.accepted_at, NULL)),
            MAX(IF(e.accepted_at <= ?2, e.accepted_at, NULL)),
            SUM(e.accepted_at > ?2), SUM(IF(e.accepted_at > ?2, e.body_bytes, 0)),
            MIN(IF(e.accepted_at > ?2, e.accepted_at, NULL)),
            MAX(IF(e.accepted_at > ?2, e.accepted_at, NULL))
            FROM mailbox m JOIN domain d ON d.id = m.domain_id
            STRAIGHT_JOIN envelope e ON e.mailbox_id = m.id
            WHERE m.retention = 'TIMED' AND m.name >= ?3 AND m.name < ?4
              AND (?5 IS NULL OR d.name = ?5)
              AND e.accepted_at <= ?6 AND e.expires_at > ?6
              AND e.expires_at > e.accepted_at + INTERVAL ?7 SECOND
            GROUP BY e.mailbox_id
          """);

  private static final String CLAIM =
      "SELECT * FROM retention_change WHERE id = :id FOR UPDATE SKIP LOCKED";

  private static final SqlStatement DELETE_TARGETS =
      new SqlStatement("DELETE FROM retention_change_mailbox WHERE change_key = ? LIMIT ?");

  @PersistenceContext private EntityManager entities;

  /** Adds a change with its mailboxes. Returns what it would do. */
  RetentionPreview add(RetentionChange change, MailboxPattern pattern, TtlReduction cut) {
    entities.persist(change);
    entities.flush();
    PREVIEW.execute(
        entities,
        change.key(),
        cut.cutoff(),
        pattern.lowest(),
        pattern.end(),
        change.domain(),
        cut.fixedAt(),
        cut.ttl().toSeconds());
    return entities
        .createQuery(
            "select new io.restante.mailbox.retention.RetentionPreview("
                + "sum(t.removeCount), sum(t.removeBytes), min(t.removeOldest),"
                + " max(t.removeNewest), sum(t.shortenCount), sum(t.shortenBytes),"
                + " min(t.shortenOldest), max(t.shortenNewest))"
                + " from RetentionTarget t where t.changeKey = :change",
            RetentionPreview.class)
        .setParameter("change", change.key())
        .getSingleResult();
  }

  Optional<RetentionChange> find(String changeId) {
    return entities
        .createQuery(
            "select c from RetentionChange c where c.changeId = :id", RetentionChange.class)
        .setParameter("id", changeId)
        .getResultStream()
        .findFirst();
  }

  Optional<RetentionChange> lock(String changeId) {
    return entities
        .createQuery(
            "select c from RetentionChange c where c.changeId = :id", RetentionChange.class)
        .setParameter("id", changeId)
        .setLockMode(LockModeType.PESSIMISTIC_WRITE)
        .getResultStream()
        .findFirst();
  }

  /** Locks a change, unless another transaction has locked it. */
  @SuppressWarnings("unchecked")
  Optional<RetentionChange> claim(long key) {
    return entities
        .createNativeQuery(CLAIM, RetentionChange.class)
        .setParameter("id", key)
        .getResultStream()
        .findFirst();
  }

  /** Returns the changes before another one, newest first. */
  List<RetentionChange> page(long before, int limit) {
    return entities
        .createQuery(
            "select c from RetentionChange c where c.id < :before order by c.id desc",
            RetentionChange.class)
        .setParameter("before", before)
        .setMaxResults(limit)
        .getResultList();
  }

  /** Returns the keys of confirmed changes above another one, in ascending order. */
  List<Long> applying(long after, int limit) {
    return entities
        .createQuery(
            "select c.id from RetentionChange c where c.stage = :stage and c.id > :after"
                + " order by c.id",
            Long.class)
        .setParameter("stage", Stage.APPLYING)
        .setParameter("after", after)
        .setMaxResults(limit)
        .getResultList();
  }

  /** Returns the keys of previews that can no longer be confirmed. */
  List<Long> overdue(Instant confirmBefore, int limit) {
    return entities
        .createQuery(
            "select c.id from RetentionChange c where c.stage = :stage and c.confirmBy < :before"
                + " order by c.id",
            Long.class)
        .setParameter("stage", Stage.PREVIEWED)
        .setParameter("before", confirmBefore)
        .setMaxResults(limit)
        .getResultList();
  }

  /**
   * Returns the next mailbox of a change. Mailboxes with inconsistent counters wait for their
   * repair.
   */
  Optional<RetentionTarget> next(long key) {
    return entities
        .createQuery(
            "select t from RetentionTarget t left join Mailbox m on m.id = t.mailboxId"
                + " where t.changeKey = :change and m.inconsistentSince is null"
                + " order by t.mailboxId",
            RetentionTarget.class)
        .setParameter("change", key)
        .setMaxResults(1)
        .getResultStream()
        .findFirst();
  }

  long mailboxesLeft(long key) {
    return entities
        .createQuery(
            "select count(t.mailboxId) from RetentionTarget t where t.changeKey = :change",
            Long.class)
        .setParameter("change", key)
        .getSingleResult();
  }

  void remove(RetentionTarget target) {
    entities.remove(target);
  }

  /** Deletes up to {@code limit} mailboxes of a change that was not confirmed. Returns how many. */
  int deleteTargets(long key, int limit) {
    return DELETE_TARGETS.execute(entities, key, limit);
  }
}
