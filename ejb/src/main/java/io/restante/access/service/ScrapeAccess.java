package io.restante.access.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeTracker;
import io.restante.platform.time.ForExpiry;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides who may read the metrics. Alerts need them most while the database is unavailable or
 * restored, when other callers are refused.
 *
 * <p>So while this node cannot read the change log, a token keeps the result of its last scrape,
 * and does not wait for the database. This ends after an hour, after five minutes without a scrape,
 * when the token expires, or if the node knows of a change of the principal.
 */
@ApplicationScoped
public class ScrapeAccess {
  private static final Duration MAX_OUTAGE = Duration.ofHours(1);
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);
  private static final int MAX_TOKENS = 100;

  @Inject private TokenAuthenticator authenticator;
  @Inject private AccessControl access;
  @Inject private ChangeTracker tracker;
  @Inject @ForExpiry private Clock clock;

  private Cache<TokenHash, PassedCheck> passed;

  private record PassedCheck(Caller caller, long began, Instant tokenExpiresAt) {}

  @PostConstruct
  void createCache() {
    passed =
        Caffeine.newBuilder()
            .ticker(tracker::now)
            .maximumSize(MAX_TOKENS)
            .expireAfterWrite(MAX_OUTAGE)
            .expireAfterAccess(MAX_INTERVAL)
            .build();
  }

  /**
   * Returns the caller of a scrape, or nothing if the token is not valid.
   *
   * @param address the address of the client
   * @throws io.restante.error.RestanteException FORBIDDEN if the caller lacks the grant
   */
  public Optional<Caller> authorize(String address, Optional<String> token) {
    return token
        .map(TokenHash::of)
        .map(passed::getIfPresent)
        .filter(this::bridgesOutage)
        .map(PassedCheck::caller)
        .or(() -> check(address, token));
  }

  private boolean bridgesOutage(PassedCheck last) {
    Change change = Change.ofPrincipal(last.caller().principalId());
    return tracker.isDisconnected()
        && !tracker.hasChangedSince(change, last.began())
        && clock.instant().isBefore(last.tokenExpiresAt());
  }

  /** Remembers a success, and forgets it after a refusal. A failed read changes nothing. */
  private Optional<Caller> check(String address, Optional<String> token) {
    long began = tracker.now();
    Optional<Caller> caller = authenticator.authenticateInAnyState(address, token);
    if (caller.filter(access::mayReadMetrics).isPresent()) {
      String valid = token.orElseThrow();
      Instant expiresAt = access.expiry(valid).orElse(Instant.MAX);
      passed.put(TokenHash.of(valid), new PassedCheck(caller.orElseThrow(), began, expiresAt));
      return caller;
    }
    token.map(TokenHash::of).ifPresent(passed::invalidate);
    if (caller.isPresent()) {
      throw access.forbidden(
          caller.get(),
          AuditEntry.of(caller.get().principalId(), "metrics.read"),
          "You need the capability metrics:read. Ask an administrator for a grant.");
    }
    return Optional.empty();
  }
}
