package io.restante.mailbox.retention;

import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.mailbox.administration.EnvelopeTtlReducer;
import io.restante.mailbox.retention.RetentionChangeState.Affected;
import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The transactions of a retention change. Each handles a batch of envelopes of one mailbox.
 *
 * <p>Order of locks: the row of the change, which one node gets and the others skip; the row of the
 * mailbox; its envelopes. Envelopes, counters and progress are committed together. After a crash,
 * any node repeats the batch that was lost.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class RetentionBatchTransaction {
  static final int PAGE_SIZE = 100;

  /** The clocks of nodes may differ. A preview that can still be confirmed must not expire. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  @Inject private RetentionChangeStore store;
  @Inject private EnvelopeTtlReducer reducer;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;

  /**
   * Returns the next {@link #PAGE_SIZE} confirmed changes, oldest first, read without a lock.
   *
   * @param after the key of the last change before, or 0
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> applying(long after) {
    return store.applying(after, PAGE_SIZE);
  }

  /** Returns the previews that were not confirmed in time. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> overdue() {
    return store.overdue(expiryClock.deletionTime().minus(MAX_CLOCK_SKEW), PAGE_SIZE);
  }

  /** Returns the next mailbox of a change, read without a lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<Long> nextMailbox(long key) {
    return store.next(key).map(RetentionTarget::mailboxId);
  }

  /**
   * Runs the next batch.
   *
   * @return whether this node may run another batch now
   */
  public boolean step(long key, int limit) {
    return store
        .claim(key)
        .filter(RetentionChange::isApplying)
        .map(change -> step(change, limit))
        .orElse(false);
  }

  /**
   * Deletes the mailboxes of a preview that was not confirmed in time, and marks it as expired
   * after the last one.
   *
   * @return the number of deleted mailboxes
   */
  public int expire(long key, int limit) {
    Optional<RetentionChange> change = store.claim(key).filter(RetentionChange::isPreviewed);
    if (change.isEmpty()) {
      return 0;
    }
    int deleted = store.deleteTargets(key, limit);
    if (deleted < limit) {
      change.get().expire();
    }
    return deleted;
  }

  private boolean step(RetentionChange change, int limit) {
    Optional<RetentionTarget> next = store.next(change.key());
    if (next.isPresent()) {
      reduce(change, next.get(), limit);
      return true;
    }
    if (store.mailboxesLeft(change.key()) == 0) {
      finish(change);
    }
    return false;
  }

  private void reduce(RetentionChange change, RetentionTarget target, int limit) {
    EnvelopeTtlReducer.Batch batch =
        reducer.reduce(
            target.mailboxId(),
            change.reduction(),
            target.doneSequence(),
            target.lastSequence(),
            limit);
    change.addProgress(batch);
    if (batch.complete()) {
      store.remove(target);
    } else {
      target.doneUpTo(batch.lastSequence());
    }
  }

  private void finish(RetentionChange change) {
    change.finish(clock.instant());
    RetentionChangeState end = change.state(0);
    audit.record(
        AuditEntry.of(change.principal(), "retention-change.end")
            .in(change.domain())
            .on(change.resource())
            .withDetail(
                text("removed", end.removed(), end.remove())
                    + "; "
                    + text("shortened", end.shortened(), end.shorten())));
  }

  private static String text(String what, Affected done, Affected previewed) {
    return "%s %d (%d bytes) of %d previewed"
        .formatted(what, done.count(), done.bytes(), previewed.count());
  }
}
