package io.restante.mailbox.retention;

import java.time.Instant;

/**
 * A retention change as administrators see it.
 *
 * @param domain null for all domains
 * @param remove the envelopes that the preview found to remove
 * @param shorten the envelopes that the preview found to shorten
 * @param removed the envelopes that were removed until now
 * @param shortened the envelopes that were shortened until now
 * @param mailboxesLeft the number of mailboxes that are not finished
 */
public record RetentionChangeState(
    String id,
    Stage stage,
    String domain,
    String mailboxPattern,
    long ttlSeconds,
    Instant previewedAt,
    Instant confirmBy,
    Instant appliedAt,
    Instant finishedAt,
    Affected remove,
    Affected shorten,
    Affected removed,
    Affected shortened,
    long mailboxesLeft) {
  /** The stage of a change. */
  public enum Stage {
    /** The change waits for its confirmation. */
    PREVIEWED,
    /** The change runs, or waits for a node to continue it. */
    APPLYING,
    /** The change is finished. */
    DONE,
    /** The change was not confirmed in time, and has done nothing. */
    EXPIRED
  }

  /**
   * A number of envelopes.
   *
   * @param bytes the size of their bodies
   * @param oldestAcceptedAt null if there are no envelopes, or if the time is not stored
   */
  public record Affected(
      long count, long bytes, Instant oldestAcceptedAt, Instant newestAcceptedAt) {
    static Affected of(long count, long bytes) {
      return new Affected(count, bytes, null, null);
    }

    /**
     * Returns these envelopes without the others. They were finalized or deleted, or have expired,
     * before the change reached them.
     */
    public Affected without(Affected others) {
      return of(Math.max(0, count - others.count), Math.max(0, bytes - others.bytes));
    }
  }
}
