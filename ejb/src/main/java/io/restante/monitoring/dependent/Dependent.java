package io.restante.monitoring.dependent;

import io.restante.access.Capability;
import java.util.List;

/**
 * A setting that sends to a resource, or runs as a principal.
 *
 * @param domain null if the caller may not see the setting
 * @param resource the owner of the setting, such as {@code queues/orders}. Null if the caller may
 *     not see it, and for the webhook of a domain
 */
public record Dependent(DependentKind kind, String domain, String resource) {

  /** The kinds of such settings. */
  public enum DependentKind {
    DEAD_LETTER_ROUTE,
    EXPIRY_ROUTE,
    FORWARD,
    SCHEDULE,
    PUSH,
    WEBHOOK
  }

  /** Returns the capabilities on the owner that show the setting. Each of them is enough. */
  List<Capability> readers() {
    return switch (kind) {
      case DEAD_LETTER_ROUTE, EXPIRY_ROUTE, PUSH ->
          resource.startsWith("queues/")
              ? List.of(Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT)
              : List.of(Capability.GROUP_MANAGE);
      case FORWARD ->
          List.of(
              resource.startsWith("queues/")
                  ? Capability.TRANSFER_OPERATE
                  : Capability.MAILBOX_MANAGE);
      case SCHEDULE -> List.of(Capability.SCHEDULE_MANAGE);
      case WEBHOOK -> List.of(Capability.MAILBOX_RECEIVE);
    };
  }

  Dependent withoutNames() {
    return new Dependent(kind, null, null);
  }
}
