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
public record Check(String name, Status status, String detail) {
  /** From best to worst. */
  public enum Status {
    UP,
    DEGRADED,
    DOWN
  }

  /** Returns the status of a node with these checks: the worst one. */
  public static Status worst(List<Check> checks) {
    return checks.stream().map(Check::status).max(Comparator.naturalOrder()).orElseThrow();
  }

  static Check up(String name, String detail) {
    return new Check(name, Status.UP, detail);
  }

  static Check degraded(String name, String detail) {
    return new Check(name, Status.DEGRADED, detail);
  }

  static Check down(String name, String detail) {
    return new Check(name, Status.DOWN, detail);
  }
}
