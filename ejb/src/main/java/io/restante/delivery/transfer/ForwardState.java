package io.restante.delivery.transfer;

import io.restante.platform.backoff.Failing;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.precondition.Tagged;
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
    Failing failing,
    String etag)
    implements Tagged {

  ForwardState(
      String peer,
      String domain,
      String queue,
      String prefix,
      String runsAs,
      Instant createdAt,
      Instant lastAcceptedAt,
      Failing failing) {
    this(
        peer,
        domain,
        queue,
        prefix,
        runsAs,
        createdAt,
        lastAcceptedAt,
        failing,
        SettingsTag.hash(createdAt, peer, domain, queue, prefix, runsAs));
  }
}
