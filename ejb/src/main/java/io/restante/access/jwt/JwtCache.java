package io.restante.access.jwt;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.jwt.JwtVerifier.TrustAnchors;
import io.restante.platform.change.ChangeListener;
import io.restante.platform.change.ChangeNotifier;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.time.ForExpiry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Caches the well-signed tokens of the identity provider, so that a signature is verified once, and
 * once more after its token has expired. An entry ends if the settings or the signing keys change.
 */
@ApplicationScoped
public class JwtCache {
  private static final int MAX_ENTRIES = 100_000;
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

  /**
   * @param anchors null if it is unknown which ones have verified the token
   * @param valid false if the token had expired
   */
  private record Verification(VerifiedSubject subject, TrustAnchors anchors, boolean valid) {
    Optional<VerifiedSubject> validSubject() {
      return valid ? Optional.of(subject) : Optional.empty();
    }
  }

  private final Cache<Object, Verification> verified =
      Caffeine.newBuilder().maximumSize(MAX_ENTRIES).expireAfterAccess(IDLE_TIMEOUT).build();
  private final AtomicReference<TrustAnchors> reported = new AtomicReference<>();

  private JwtVerifier verifier;
  private ChangeNotifier notifier;
  private Clock clock;

  /** For the container. */
  protected JwtCache() {}

  @Inject
  JwtCache(JwtVerifier verifier, ChangeNotifier notifier, @ForExpiry Clock clock) {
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
   * @throws io.restante.error.RestanteException UNAVAILABLE if this node has no signing keys
   */
  public Optional<VerifiedSubject> verify(String token, Object hash) {
    TrustAnchors anchors = verifier.trustAnchors();
    Verification known = verified.getIfPresent(hash);
    if (known != null
        && anchors.equals(known.anchors())
        && known.valid() == known.subject().isValidAt(clock.instant())) {
      return known.validSubject();
    }
    VerifiedSubject subject = verifier.verifyExceptExpiry(token).orElse(null);
    if (subject == null) {
      verified.invalidate(hash);
      return Optional.empty();
    }
    boolean sameAnchors = !anchors.keys().isEmpty() && anchors.equals(verifier.trustAnchors());
    Verification current =
        new Verification(subject, sameAnchors ? anchors : null, subject.isValidAt(clock.instant()));
    verified.put(hash, current);
    return current.validSubject();
  }

  /** Returns the subject of a token that {@link #verify} has refused only for its expiry. */
  public Optional<String> expiredSubject(Object hash) {
    return Optional.ofNullable(verified.getIfPresent(hash))
        .filter(known -> !known.valid())
        .map(known -> known.subject().subject());
  }

  /** Reads the settings and the keys if they are old, and notifies the listeners of a change. */
  void refresh() {
    verifier.refreshKeys();
    TrustAnchors current = verifier.trustAnchors();
    if (!current.equals(reported.getAndSet(current))) {
      notifier.publish(ChangeListener::accessChanged);
    }
  }
}
