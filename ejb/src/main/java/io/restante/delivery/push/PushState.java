package io.restante.delivery.push;

import io.restante.platform.backoff.Failing;
import io.restante.platform.precondition.TaggedSettings;
import java.time.Instant;
import java.util.List;

/**
 * A push as its operator sees it.
 *
 * @param resource its queue or group, as grants name it
 * @param url null if the stored one is damaged
 * @param headerNames null if the push has no headers
 * @param lastAcceptedAt when the endpoint last accepted a message, exact to 10 seconds; or null
 * @param lastFailure the last call that was not accepted, exact to 10 seconds; or null
 * @param lastCallFailed true if no message was accepted since then, and otherwise null
 * @param failing null unless the push backs off
 * @param secret null, except in the answer that creates it
 */
public record PushState(
    String resource,
    String url,
    List<String> headerNames,
    PushBody body,
    int timeoutSeconds,
    int concurrency,
    String runsAs,
    Instant createdAt,
    Instant lastAcceptedAt,
    FailedCall lastFailure,
    Boolean lastCallFailed,
    Failing failing,
    String secret,
    String etag)
    implements TaggedSettings {
  /** A call that the endpoint has not accepted. */
  public record FailedCall(String code, Instant at) {}

  @Override
  public String toString() {
    return "the push of " + resource;
  }
}
