package io.restante.web.request;

import io.restante.access.Caller;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.access.service.AccessControl;
import io.restante.access.service.AccessRecheck;
import io.restante.access.service.ScrapeAccess;
import io.restante.access.service.TokenAuthenticator;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.flush.FlushBarrier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Optional;

/**
 * The authentication of requests by their tokens. A request that waits is authenticated again
 * before its response.
 */
@ApplicationScoped
public class Authentication {
  @Inject private TokenAuthenticator authenticator;
  @Inject private AccessControl access;
  @Inject private ScrapeAccess scrapes;
  @Inject private RequestRateLimiter limits;
  @Inject private FlushBarrier barrier;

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
        .orElseThrow(() -> unauthenticated(authorization));
  }

  /**
   * Returns a check that fails with UNAUTHENTICATED unless the token of a request is still valid
   * for its caller. Any thread may run the check. It does not count for a rate limit.
   */
  public Runnable tokenCheck(HttpServletRequest request) {
    String authorization = request.getHeader(HttpHeaders.AUTHORIZATION);
    Caller caller = RequestFacts.of(request).caller();
    return () -> {
      if (TokenAuthenticator.bearer(authorization)
          .filter(token -> authenticator.isStillValid(token, caller))
          .isEmpty()) {
        throw unauthenticated(authorization);
      }
    };
  }

  /**
   * Returns a check for the end of a read that begins now. It does the same as {@link #tokenCheck},
   * and also fails if the caller has lost a grant: see {@link AccessControl#grantsCheck}.
   */
  public Runnable accessCheck(HttpServletRequest request) {
    Runnable token = tokenCheck(request);
    Runnable grants = access.grantsCheck(RequestFacts.of(request).caller());
    return () -> AccessRecheck.run(token, grants);
  }

  /**
   * Does the same as {@link #accessCheck}, and first waits until no crash of the database can take
   * the result of the read back.
   */
  public Runnable readCheck(HttpServletRequest request) {
    Runnable flush = barrier.begin();
    Runnable check = accessCheck(request);
    return () -> {
      flush.run();
      check.run();
    };
  }

  /** Returns the check for a GET route. */
  public Runnable readCheck(HttpServletRequest request, Method route) {
    return route.isAnnotationPresent(NeedsNoFlush.class)
        ? accessCheck(request)
        : readCheck(request);
  }

  /** Returns the caller of a {@link ScrapeRoute}, which has the grant for metrics. */
  Caller scraper(String address, String authorization) {
    return scrapes
        .authorize(address, TokenAuthenticator.bearer(authorization))
        .orElseThrow(() -> unauthenticated(authorization));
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

  private static RestanteException unauthenticated(String authorization) {
    return new RestanteException(
        ErrorCode.UNAUTHENTICATED,
        TokenAuthenticator.bearer(authorization).filter(token -> !token.isEmpty()).isPresent()
            ? "The token is unknown, revoked or expired. Send another one."
            : "The request has no token. Send one in the header 'Authorization: Bearer <token>'.");
  }
}
