package io.restante.engine.deadletter;

import io.restante.access.Caller;
import io.restante.engine.resource.ResourceId;

/**
 * The route by which the dead letters of a queue or a group move to another queue: its {@code
 * deadLetterQueue} or {@code expiryQueue}.
 *
 * @param id it changes with the target and with the principal
 * @param source a queue or a group
 * @param target the name of a queue in the domain of the source
 * @param problem why dead letters stay in the source, or null
 */
public record DeadLetterRoute(
    long id, ResourceId source, boolean isOfExpired, String target, Caller runsAs, String problem) {
  /** Returns the name of the setting. */
  public static String setting(boolean isOfExpired) {
    return isOfExpired ? "expiryQueue" : "deadLetterQueue";
  }
}
