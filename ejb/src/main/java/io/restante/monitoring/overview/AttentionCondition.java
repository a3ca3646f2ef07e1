package io.restante.monitoring.overview;

/**
 * A condition under which the overview reports that a resource needs attention. The texts are SQL,
 * and never contain values of a request. {@code clock.now} is the present time.
 */
public record AttentionCondition(
    AttentionReason reason,
    String holds,
    String count,
    String since,
    String code,
    String sender,
    String target,
    String quota) {
  public static final int NEARLY_FULL_PERCENT = 90;

  public static AttentionCondition of(AttentionReason reason, String holds) {
    return new AttentionCondition(reason, holds, "NULL", "NULL", "NULL", "NULL", "NULL", "NULL");
  }

  /** Returns a condition that holds since the time in a column, unless that is NULL. */
  public static AttentionCondition since(AttentionReason reason, String column) {
    return of(reason, column + " IS NOT NULL").withSince(column);
  }

  /**
   * Returns the condition that a sender fails since the time in a column.
   *
   * @param sender a word such as {@code forward}. The other parameters are SQL
   */
  public static AttentionCondition failing(
      String sender, String since, String code, String target) {
    String holds = since + " IS NOT NULL";
    return new AttentionCondition(
        AttentionReason.FAILING, holds, "NULL", since, code, "'" + sender + "'", target, "NULL");
  }

  public static AttentionCondition nearlyFull(String percent) {
    return of(AttentionReason.NEARLY_FULL, percent + " >= " + NEARLY_FULL_PERCENT)
        .withCount(percent);
  }

  /** Returns a condition that holds only if some SQL is true too. */
  public AttentionCondition and(String sql) {
    String both = "(" + holds + " AND " + sql + ")";
    return new AttentionCondition(reason, both, count, since, code, sender, target, quota);
  }

  public AttentionCondition withCount(String sql) {
    return new AttentionCondition(reason, holds, sql, since, code, sender, target, quota);
  }

  public AttentionCondition withSince(String sql) {
    return new AttentionCondition(reason, holds, count, sql, code, sender, target, quota);
  }

  public AttentionCondition withCode(String sql) {
    return new AttentionCondition(reason, holds, count, since, sql, sender, target, quota);
  }

  public AttentionCondition withQuota(String sql) {
    return new AttentionCondition(reason, holds, count, since, code, sender, target, sql);
  }

  /** Returns the select list: whether the condition holds, and then the values of its entry. */
  String columns() {
    return String.join(", ", holds, count, since, code, sender, target, quota);
  }
}
