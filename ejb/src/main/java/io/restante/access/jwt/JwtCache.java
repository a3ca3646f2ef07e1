package io.restante.access.jwt;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.jwt.JwtVerifier.TrustAnchors;
import io.restante.platform.change.ChangeListener;
import io.restante.platform.change.ChangeNotifier;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Caches the valid tokens of the identity provider, so that a signature is verified once. An entry
 * is valid until its token expires, or until the settings or the signing keys change.
 */
@ApplicationScoped
public class JwtCache {
  private static final int MAX_ENTRIES = 100_000;
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

  private record Verification(VerifiedSubject subject, TrustAnchors anchors) {}

  private final Cache<Object, Verification> verified =
      Caffeine.newBuilder().maximumSize(MAX_ENTRIES).expireAfterAccess(IDLE_TIMEOUT).build();
  private final AtomicReference<TrustAnchors> reported = new AtomicReference<>();

  private JwtVerifier verifier;
  private ChangeNotifier notifier;
  private Clock clock;

  /** For the container. */
  protected JwtCache() {}

  @Inject
  JwtCache(JwtVerifier verifier, ChangeNotifier notifier, Clock clock) {
    this.verifier = verifier;
    this.notifier = notifier;
    this.clock = clock;
  }

  @Produces
  static MaintenanceTask task(JwtCache cache) {
    return MaintenanceTask.at("*", "refresh the signing keys", cache::refresh).alsoInAPause();
  }

  /**
   * Returns the subject of a token, if the token is valid now.
   *
   * @param hash a cryptographic hash of the token, as the key of the cache
   */
  public Optional<VerifiedSubject> verify(String token, Object hash) {
    TrustAnchors anchors = verifier.trustAnchors();
    Verification known = verified.getIfPresent(hash);
    if (known != null
        && known.anchors().equals(anchors)
        && known.subject().expiresAt().isAfter(clock.instant())) {
      return Optional.of(known.subject());
    }
    Optional<VerifiedSubject> subject = verifier.verify(token);
    // If the anchors have changed during the verification, it is unknown which ones it has used.
    if (subject.isPresent()
        && !anchors.keys().isEmpty()
        && anchors.equals(verifier.trustAnchors())) {
      verified.put(hash, new Verification(subject.get(), anchors));
    }
    return subject;
  }

  /** Reads the settings and the keys if they are old, and notifies the listeners of a change. */
  void refresh() {
    TrustAnchors current = verifier.trustAnchors();
    if (!current.equals(reported.getAndSet(current))) {
      notifier.publish(ChangeListener::accessChanged);
    }
  }
}
