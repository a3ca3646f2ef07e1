package io.restante.platform.change;

/**
 * Learns of changes on any node, after the caches of this node have evicted their entries. A call
 * may be repeated or needless. It may come on a thread that completes a transaction, so a listener
 * must neither block nor use the database.
 */
public interface ChangeListener {
  /** Reports a change of a principal, or of its grants, subject or tokens. */
  default void principalChanged(String principalId) {}

  /**
   * Reports that a resource was changed or deleted.
   *
   * @param kind the name of its {@code ResourceKind}
   */
  default void resourceChanged(String kind, long id) {}

  /** Reports that any token, grant or resource may have changed. */
  default void accessChanged() {}

  /** Reports a change of the dispatch state, or of the {@link NotificationSwitch}. */
  default void dispatchChanged() {}
}
