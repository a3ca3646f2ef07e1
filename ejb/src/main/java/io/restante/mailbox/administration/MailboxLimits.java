package io.restante.mailbox.administration;

import io.restante.monitoring.overview.AttentionCondition;

/** The SQL for how much of its limits the mailbox {@code r} uses. */
final class MailboxLimits {
  private static final String COUNT = "100 * r.pending_count DIV r.max_pending_count";
  private static final String BYTES = "100 * r.pending_bytes DIV r.max_pending_bytes";

  /**
   * The percentage of the largest sender. It reads no sender while the whole mailbox is far below
   * the share.
   */
  private static final String OF_SHARE =
      "IF(100 * r.%1$s DIV r.max_%1$s_per_sender >= "
          + AttentionCondition.NEARLY_FULL_PERCENT
          + ", 100 * (SELECT COALESCE(MAX(x.%1$s), 0) FROM mailbox_sender x WHERE x.mailbox_id = r.id)"
          + " DIV r.max_%1$s_per_sender, 0)";

  private static final String COUNT_SHARE = OF_SHARE.formatted("pending_count");
  private static final String BYTES_SHARE = OF_SHARE.formatted("pending_bytes");
  private static final String SHARE_PERCENT =
      "GREATEST(%s, %s)".formatted(COUNT_SHARE, BYTES_SHARE);

  /** The percentage of the quota that is used more. */
  static final String FULL_PERCENT = "GREATEST(%s, %s)".formatted(COUNT, BYTES);

  /** The percentage of {@link #NEAR_LIMIT}, or NULL. */
  static final String NEAR_PERCENT = ifNear(FULL_PERCENT, SHARE_PERCENT);

  /** The name of the setting that is reached or nearly reached, or NULL. */
  static final String NEAR_LIMIT =
      ifNear(
          "IF(%s >= %s, 'maxPendingCount', 'maxPendingBytes')".formatted(COUNT, BYTES),
          "IF(%s >= %s, 'maxPendingCountPerSender', 'maxPendingBytesPerSender')"
              .formatted(COUNT_SHARE, BYTES_SHARE));

  private MailboxLimits() {}

  /** A quota comes first, because it affects all senders. */
  private static String ifNear(String ofQuota, String ofShare) {
    return "CASE WHEN %2$s >= %1$d THEN %3$s WHEN %4$s >= %1$d THEN %5$s END"
        .formatted(
            AttentionCondition.NEARLY_FULL_PERCENT, FULL_PERCENT, ofQuota, SHARE_PERCENT, ofShare);
  }
}
