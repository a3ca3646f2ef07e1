package io.restante.access.jwt;

import io.restante.platform.http.CallFailedException;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jboss.logging.Logger;

/**
 * Reads and caches the endpoints in the OpenID Connect discovery document of the identity provider.
 * They are read again after five minutes, and after a failure at most every ten seconds. While one
 * request reads them, others use the known ones.
 */
@ApplicationScoped
class OidcDiscovery {
  private static final Logger LOG = Logger.getLogger("io.restante.jwt.Discovery");
  private static final Duration MAX_AGE = Duration.ofMinutes(5);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  private final ReentrantLock reading = new ReentrantLock();

  @Inject private IdentityProviderClient client;
  @Inject private Ticker ticker;

  private volatile CachedEndpoints known = new CachedEndpoints("", Optional.empty(), 0, false);

  record Endpoints(String authorization, String token) {}

  /** The last endpoints that were read, and the time of the next attempt. */
  private record CachedEndpoints(
      String issuer, Optional<Endpoints> endpoints, long due, boolean failing) {}

  /** Returns the endpoints, or nothing if they have never been read. */
  Optional<Endpoints> endpoints(String issuer) {
    if ((!known.issuer().equals(issuer) || ticker.nanos() - known.due() >= 0)
        && reading.tryLock()) {
      try {
        known =
            read(
                issuer,
                known.issuer().equals(issuer)
                    ? known
                    : new CachedEndpoints(issuer, Optional.empty(), 0, false));
      } finally {
        reading.unlock();
      }
    }
    CachedEndpoints now = known;
    return now.issuer().equals(issuer) ? now.endpoints() : Optional.empty();
  }

  private CachedEndpoints read(String issuer, CachedEndpoints last) {
    String problem;
    try {
      IdentityProviderClient.Answer answer =
          client.get(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
      Endpoints found =
          new Endpoints(
              answer.body().getString("authorization_endpoint", ""),
              answer.body().getString("token_endpoint", ""));
      if (issuer.equals(answer.body().getString("issuer", ""))
          && IdentityProviderClient.isAllowed(found.authorization())
          && IdentityProviderClient.isAllowed(found.token())) {
        return new CachedEndpoints(
            issuer, Optional.of(found), ticker.nanos() + MAX_AGE.toNanos(), false);
      }
      problem =
          "its answer has the status "
              + answer.status()
              + ", and lacks this issuer or https endpoints";
    } catch (CallFailedException e) {
      problem = e.failure().name();
    }
    if (!last.failing()) {
      LOG.warnf("The discovery document of restante.jwt.issuer cannot be read: %s.", problem);
    }
    return new CachedEndpoints(
        issuer, last.endpoints(), ticker.nanos() + RETRY_INTERVAL.toNanos(), true);
  }
}
