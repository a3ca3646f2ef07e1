package io.restante.web.request;

import io.restante.access.Caller;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.access.service.ScrapeAccess;
import io.restante.access.service.TokenAuthenticator;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.util.Optional;

/**
 * The authentication of requests by their tokens. A request that waits is authenticated again
 * before its response.
 */
@ApplicationScoped
public class Authentication {
  @Inject private TokenAuthenticator authenticator;
  @Inject private ScrapeAccess scrapes;
  @Inject private RequestRateLimiter limits;

  /**
   * Returns the caller of a new request.
   *
   * @param address the address of the client
   * @param authorization the value of the header, or null
   * @throws RestanteException UNAUTHENTICATED if the header has no valid token; RATE_LIMITED if the
   *     address has sent too many requests without one
   */
  Caller caller(String address, String authorization) {
    return authenticator
        .authenticate(address, TokenAuthenticator.bearer(authorization))
        .orElseThrow(Authentication::unauthenticated);
  }

  /**
   * Returns the caller of a request that has waited. Does not count for a rate limit.
   *
   * @param authorization the value of the header, or null
   * @throws RestanteException UNAUTHENTICATED if the header has no valid token
   */
  public Caller caller(String authorization) {
    return TokenAuthenticator.bearer(authorization)
        .flatMap(authenticator::reauthenticate)
        .orElseThrow(Authentication::unauthenticated);
  }

  /** Returns the caller of a {@link ScrapeRoute}, which has the grant for metrics. */
  Caller scraper(String address, String authorization) {
    return scrapes
        .authorize(address, TokenAuthenticator.bearer(authorization))
        .orElseThrow(Authentication::unauthenticated);
  }

  /** Returns when the token in this value of the header must be checked again, if ever. */
  public Optional<Instant> expiry(String authorization) {
    return TokenAuthenticator.bearer(authorization).flatMap(authenticator::expiry);
  }

  /**
   * Counts a request that needs no token, but causes work, as one without a valid token.
   *
   * @throws RestanteException RATE_LIMITED if its address has sent too many
   */
  public void admitWithoutToken(HttpServletRequest request) {
    limits.take(RateLimit.UNAUTHENTICATED, RequestFacts.address(request));
  }

  private static RestanteException unauthenticated() {
    return new RestanteException(
        ErrorCode.UNAUTHENTICATED,
        "The request has no valid token. Send one in the header 'Authorization: Bearer <token>'.");
  }
}
