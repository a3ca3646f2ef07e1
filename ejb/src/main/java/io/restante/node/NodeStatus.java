package io.restante.node;

/** The state of a node, as the other nodes know it. The first three are those of its readiness. */
public enum NodeStatus {
  UP,
  DEGRADED,
  DOWN,
  /** The node was stopped in order. */
  STOPPED,
  /** The node has not reported for 30 seconds. */
  SILENT,
  /** The node runs, but has not reported its readiness. Earlier builds never do. */
  UNKNOWN
}
