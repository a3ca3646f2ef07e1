package io.restante.node.health;

import java.util.Comparator;
import java.util.List;

/**
 * The result of one readiness check.
 *
 * @param name the part that was checked, such as {@code database}
 * @param status the status. The node has the worst status of all its checks
 * @param detail a reason, a number or a version, but never data; or null
 */
public record HealthCheck(String name, Status status, String detail) {
  /** From best to worst. */
  public enum Status {
    UP,
    DEGRADED,
    DOWN
  }

  /** Returns the status of a node with these checks: the worst one. */
  public static Status worst(List<HealthCheck> checks) {
    return checks.stream().map(HealthCheck::status).max(Comparator.naturalOrder()).orElseThrow();
  }

  static HealthCheck up(String name, String detail) {
    return new HealthCheck(name, Status.UP, detail);
  }

  static HealthCheck degraded(String name, String detail) {
    return new HealthCheck(name, Status.DEGRADED, detail);
  }

  static HealthCheck down(String name, String detail) {
    return new HealthCheck(name, Status.DOWN, detail);
  }
}
