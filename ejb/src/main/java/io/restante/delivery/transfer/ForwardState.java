package io.restante.delivery.transfer;

import io.restante.platform.backoff.Failing;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.precondition.TaggedSettings;
import java.time.Instant;
import java.util.List;

/**
 * A forward as its operator sees it.
 *
 * @param lastAcceptedAt when the target last accepted a message, exact to 10 seconds; or null
 * @param failing null unless the forward backs off
 * @param warnings null unless the forward is in a loop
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
    List<String> warnings,
    String etag)
    implements TaggedSettings {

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
        null,
        SettingsTag.hash(createdAt, peer, domain, queue, prefix, runsAs));
  }

  ForwardState withWarnings(List<String> found) {
    return new ForwardState(
        peer, domain, queue, prefix, runsAs, createdAt, lastAcceptedAt, failing, found, etag);
  }
}
