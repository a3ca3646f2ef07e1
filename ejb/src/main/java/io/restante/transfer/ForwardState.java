package io.restante.transfer;

import java.time.Instant;

/**
 * A forward as its operator sees it.
 *
 * @param lastAcceptedAt when the target last accepted a message, exact to 10 seconds; or null
 * @param failing null unless the forward backs off
 */
public record ForwardState(
    String peer,
    String domain,
    String queue,
    String prefix,
    String runsAs,
    Instant createdAt,
    Instant lastAcceptedAt,
    Failing failing) {
  /** The code of the last failure, the time of the first one, and the time of the next trial. */
  public record Failing(String code, Instant since, Instant nextAt) {}
}
