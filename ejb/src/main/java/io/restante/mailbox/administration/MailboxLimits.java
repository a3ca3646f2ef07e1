package io.restante.mailbox.administration;

import io.restante.monitoring.overview.AttentionCondition;
import java.util.function.BinaryOperator;

/**
 * The SQL for how much of its limits the mailbox {@code r} uses. A limit is near by the rule that
 * also wakes a device: 90 % are used, or more than half of the bytes are used and the largest
 * envelope would not fit.
 */
final class MailboxLimits {
  private static final String COUNT = ofCount("r.pending_count", "r.max_pending_count");
  private static final String BYTES = ofBytes("r.pending_bytes", "r.max_pending_bytes");
  private static final String COUNT_SHARE = ofShare("pending_count", MailboxLimits::ofCount);
  private static final String BYTES_SHARE = ofShare("pending_bytes", MailboxLimits::ofBytes);
  private static final String QUOTA_PERCENT = "GREATEST(%s, %s)".formatted(COUNT, BYTES);
  private static final String SHARE_PERCENT =
      "GREATEST(%s, %s)".formatted(COUNT_SHARE, BYTES_SHARE);

  /** The percentage of the quota that is used more. */
  static final String FULL_PERCENT =
      "GREATEST(%s, %s)"
          .formatted(
              percent("r.pending_count", "r.max_pending_count"),
              percent("r.pending_bytes", "r.max_pending_bytes"));

  /** The percentage of {@link #NEAR_LIMIT}, or NULL. */
  static final String NEAR_PERCENT = ifNear(QUOTA_PERCENT, SHARE_PERCENT);

  /** The name of the setting that is reached or nearly reached, or NULL. */
  static final String NEAR_LIMIT =
      ifNear(
          "IF(%s >= %s, 'maxPendingCount', 'maxPendingBytes')".formatted(COUNT, BYTES),
          "IF(%s >= %s, 'maxPendingCountPerSender', 'maxPendingBytesPerSender')"
              .formatted(COUNT_SHARE, BYTES_SHARE));

  /** Holds if there is a {@link #NEAR_LIMIT}. */
  static final String IS_NEAR = "(%s > 0 OR %s > 0)".formatted(QUOTA_PERCENT, SHARE_PERCENT);

  private MailboxLimits() {}

  private static String percent(String used, String limit) {
    return "100 * %s DIV %s".formatted(used, limit);
  }

  /** Returns the percentage of a limit of envelopes if the limit is near, and otherwise 0. */
  private static String ofCount(String used, String limit) {
    return "IF(%1$s >= %2$d, %1$s, 0)"
        .formatted(percent(used, limit), AttentionCondition.NEARLY_FULL_PERCENT);
  }

  /** Returns the percentage of a limit of bytes if the limit is near, and otherwise 0. */
  private static String ofBytes(String used, String limit) {
    return "IF(%1$s + LEAST(r.max_envelope_bytes, %2$s DIV 2) > %2$s, %3$s, %4$s)"
        .formatted(used, limit, percent(used, limit), ofCount(used, limit));
  }

  /**
   * Applies a rule to the largest sender. It reads no sender while the whole mailbox is far below
   * the share.
   */
  private static String ofShare(String column, BinaryOperator<String> rule) {
    String share = "r.max_" + column + "_per_sender";
    return "IF(%s > 0, (SELECT %s FROM mailbox_sender x WHERE x.mailbox_id = r.id), 0)"
        .formatted(rule.apply("r." + column, share), rule.apply("MAX(x." + column + ")", share));
  }

  /** A quota comes first, because it affects all senders. */
  private static String ifNear(String ofQuota, String ofShare) {
    return "CASE WHEN %s > 0 THEN %s WHEN %s > 0 THEN %s END"
        .formatted(QUOTA_PERCENT, ofQuota, SHARE_PERCENT, ofShare);
  }
}
