package io.restante.monitoring.overview;

/** Why a resource needs attention. The overview lists the reasons in this order. */
public enum AttentionReason {
  /** A queue or a group got dead letters within the last hour, and still has some. */
  DEAD_LETTERS,
  /** Messages have been ready for five minutes, and none was received. */
  NOT_RECEIVED,
  /** Messages wait behind dead letters with their ordering keys. */
  KEYS_BLOCKED,
  /** The counters do not match the rows. */
  INCONSISTENT,
  /** A schedule, a saga, a forward, a push or a webhook cannot send. */
  FAILING,
  /** A group delivers nothing, and does not continue by itself. */
  GROUP_IDLE,
  /** A group needs an event that is older than half of {@code pinSeconds}. */
  PIN_EXPIRING,
  /** Sagas wait for a decision. */
  TIMED_OUT,
  /** A resource uses 90 % of a quota or more. */
  NEARLY_FULL,
  /** A queue has been paused for an hour, and messages wait in it. */
  PAUSED,
  /** A node is silent or not ready. */
  NODE
}
