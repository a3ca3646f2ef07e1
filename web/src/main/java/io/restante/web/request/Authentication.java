package io.restante.web.request;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.dispatch.DispatchGate;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.ratelimit.RateLimit;
import io.restante.ratelimit.RateLimits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;

/**
 * The authentication of requests by their tokens. A request that waits is authenticated again
 * before its response. In the dispatch state RESTORED, all callers but administrators get
 * UNAVAILABLE.
 *
 * <p>If an address has sent too many requests without a valid token, its next token is refused
 * without a look-up. A token that was valid within the last ten minutes is still looked up, so that
 * other clients with this address can continue.
 */
@ApplicationScoped
public class Authentication {
  private static final String SCHEME = "Bearer ";

  @Inject private AccessControl access;
  @Inject private RateLimits limits;
  @Inject private DispatchGate gate;

  /**
   * Returns the caller of a new request.
   *
   * @param address the address of the client
   * @param authorization the value of the header, or null
   * @throws RestanteException UNAUTHENTICATED if the header has no valid token; RATE_LIMITED if the
   *     address has sent too many requests without one
   */
  Caller caller(String address, String authorization) {
    Optional<String> token = token(authorization);
    if (limits.isExceeded(RateLimit.UNAUTHENTICATED, address)
        && token.filter(access::isProven).isEmpty()) {
      limits.require(RateLimit.UNAUTHENTICATED, address);
    }
    return token
        .flatMap(access::authenticate)
        .map(this::requireServed)
        .orElseThrow(
            () -> {
              limits.spend(RateLimit.UNAUTHENTICATED, address);
              access.recordUnauthenticated(address);
              return unauthenticated();
            });
  }

  /**
   * Returns the caller of a request that has waited. Does not count for a rate limit.
   *
   * @param authorization the value of the header, or null
   * @throws RestanteException UNAUTHENTICATED if the header has no valid token
   */
  public Caller caller(String authorization) {
    return token(authorization)
        .flatMap(access::authenticate)
        .map(this::requireServed)
        .orElseThrow(Authentication::unauthenticated);
  }

  /**
   * Counts a request that needs no token, but causes work, as one without a valid token.
   *
   * @throws RestanteException RATE_LIMITED if its address has sent too many
   */
  public void admitWithoutToken(HttpServletRequest request) {
    limits.take(RateLimit.UNAUTHENTICATED, RequestFacts.address(request));
  }

  private Caller requireServed(Caller caller) {
    if (gate.isRestored() && !access.isAdministrator(caller)) {
      throw DispatchGate.restored();
    }
    return caller;
  }

  private static Optional<String> token(String authorization) {
    return Optional.ofNullable(authorization)
        .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
        .map(header -> header.substring(SCHEME.length()).strip());
  }

  private static RestanteException unauthenticated() {
    return new RestanteException(
        ErrorCode.UNAUTHENTICATED,
        "The request has no valid token. Send one in the header 'Authorization: Bearer <token>'.");
  }
}
