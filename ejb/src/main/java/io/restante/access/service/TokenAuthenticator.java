package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.access.jwt.JwtCache;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.platform.dispatch.DispatchGate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Optional;

/**
 * Authenticates a client by its token, for all protocols. In the dispatch state RESTORED, all
 * callers but administrators get UNAVAILABLE.
 *
 * <p>If an address has sent too many requests without a valid token, its next token is refused
 * without a look-up. A token that was valid within the last ten minutes is still looked up, so that
 * other clients with this address can continue.
 *
 * <p>A well-signed JWT that has expired counts for its subject, and not for its address. It is no
 * guess, and many phones share one address.
 */
@ApplicationScoped
public class TokenAuthenticator {
  private static final String SCHEME = "Bearer ";

  @Inject private AccessControl access;
  @Inject private JwtCache jwts;
  @Inject private RequestRateLimiter limits;
  @Inject private DispatchGate gate;

  /**
   * Returns the caller of a new request or connection, or nothing if the token is not valid.
   *
   * @param address the address of the client
   * @throws io.restante.error.RestanteException RATE_LIMITED if the address has sent too many
   *     requests without a valid token, or the subject too many with an expired one; UNAVAILABLE if
   *     the token cannot be checked
   */
  public Optional<Caller> authenticate(String address, Optional<String> token) {
    return authenticateInAnyState(address, token).map(this::requireServed);
  }

  /** Does the same as {@link #authenticate}, but also serves the state RESTORED. */
  Optional<Caller> authenticateInAnyState(String address, Optional<String> token) {
    if (limits.isExceeded(RateLimit.UNAUTHENTICATED, address)
        && token.filter(access::isProven).isEmpty()) {
      limits.require(RateLimit.UNAUTHENTICATED, address);
    }
    Optional<Caller> caller = token.flatMap(access::authenticate);
    if (caller.isEmpty()) {
      token
          .map(TokenHash::of)
          .flatMap(jwts::expiredSubject)
          .ifPresentOrElse(
              subject -> limits.take(RateLimit.EXPIRED, subject),
              () -> limits.spend(RateLimit.UNAUTHENTICATED, address));
      access.recordUnauthenticated(address);
    }
    return caller;
  }

  /**
   * Returns true if a token is still valid for the caller that it has authenticated. The subject of
   * a JWT may have moved to another principal since then. Does not count for a rate limit.
   */
  public boolean isStillValid(String token, Caller caller) {
    return access.authenticate(token).filter(caller::equals).map(this::requireServed).isPresent();
  }

  /**
   * Returns when a valid token must be checked again because it may have expired, by the clock of
   * the application. Returns nothing if the token never expires, and the current time if it has
   * just become invalid.
   */
  public Optional<Instant> expiry(String token) {
    return access.expiry(token);
  }

  /** Returns the token in the value of a header {@code Authorization}. The value may be null. */
  public static Optional<String> bearer(String authorization) {
    return Optional.ofNullable(authorization)
        .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
        .map(header -> header.substring(SCHEME.length()).strip());
  }

  private Caller requireServed(Caller caller) {
    if (gate.isRestored() && !access.isAdministrator(caller)) {
      throw DispatchGate.restored();
    }
    return caller;
  }
}
