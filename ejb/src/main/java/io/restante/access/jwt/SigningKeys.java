package io.restante.access.jwt;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.lang.JoseException;

/**
 * The public keys of an identity provider. They are read at most every ten seconds. If they cannot
 * be read, the known keys remain valid for an hour.
 *
 * <p>Only a background task reads keys that are merely old, because tokens are also checked on
 * threads that many clients share. A request reads the first keys, and reads again for a token with
 * an unknown key. While the provider fails, the request leaves this to the task too.
 *
 * <p>While one thread reads the keys, such a request waits for up to half a second, and then uses
 * the known ones.
 */
final class SigningKeys {
  private static final Logger LOG = Logger.getLogger("io.restante.jwt.SigningKeys");
  private static final long MIN_READ_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long MAX_AGE_NANOS = Duration.ofHours(1).toNanos();
  private static final long LOCK_TIMEOUT_MILLIS = 500;

  private final JwksLocation location;
  private final LongSupplier nanos;
  private final ReentrantLock reading = new ReentrantLock();
  private volatile CachedKeys known = new CachedKeys(List.of(), 0, false);
  private volatile Attempt last;

  /**
   * @param nanos the time of a {@link io.restante.platform.time.Ticker}
   */
  SigningKeys(JwksLocation location, LongSupplier nanos) {
    this.location = location;
    this.nanos = nanos;
  }

  boolean areAt(JwksLocation wanted) {
    return location.equals(wanted);
  }

  /** Returns the known keys at once, or none if they are no longer valid. */
  List<JsonWebKey> keys() {
    CachedKeys now = known;
    return isUsable(now) ? now.keys() : List.of();
  }

  /** Reads the keys if they are old, unless another thread reads them. */
  void refresh() {
    CachedKeys now = known;
    if (!reading.isLocked()
        && (!now.present() || hasFailed() || age(now) >= location.maxAge().toNanos())) {
      readAgain();
    }
  }

  /**
   * Returns the keys. Reads them first, unless this was tried within the last ten seconds, or the
   * provider has failed since it last gave keys.
   *
   * @throws RestanteException UNAVAILABLE if no read has succeeded within the last hour
   */
  List<JsonWebKey> newestKeys() {
    if (!known.present() || !hasFailed()) {
      readAgain();
    }
    CachedKeys now = known;
    if (!isUsable(now)) {
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "The token cannot be checked, because the keys of the identity provider cannot be read."
              + " Try again later.",
          Duration.ofNanos(MIN_READ_INTERVAL_NANOS));
    }
    return now.keys();
  }

  private boolean hasFailed() {
    Attempt attempt = last;
    return attempt != null && attempt.failed();
  }

  private boolean isUsable(CachedKeys now) {
    return now.present() && age(now) < MAX_AGE_NANOS;
  }

  private void readAgain() {
    if (!isDue() || !enter()) {
      return;
    }
    try {
      if (isDue()) {
        read();
      }
    } finally {
      reading.unlock();
    }
  }

  private boolean isDue() {
    Attempt attempt = last;
    return attempt == null || nanos.getAsLong() - attempt.at() >= MIN_READ_INTERVAL_NANOS;
  }

  /** Waits for the first read to end, because no request can succeed without keys. */
  private boolean enter() {
    if (last == null) {
      reading.lock();
      return true;
    }
    try {
      return reading.tryLock(LOCK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void read() {
    boolean failedBefore = hasFailed();
    boolean failed = false;
    try {
      List<JsonWebKey> before = known.keys();
      List<JsonWebKey> read = location.read();
      // Keys are compared by identity, so new objects would end all cached verifications.
      known =
          new CachedKeys(
              texts(read).equals(texts(before)) ? before : read, nanos.getAsLong(), true);
      if (failedBefore) {
        LOG.info("The keys of the identity provider can be read again.");
      }
    } catch (IOException | JoseException | RuntimeException e) {
      failed = true;
      if (!failedBefore) {
        LOG.warnf(
            "The keys of the identity provider cannot be read from restante.jwt.jwks: %s. The known"
                + " keys remain valid for an hour after they were read.",
            e.getClass().getName());
      }
    }
    last = new Attempt(nanos.getAsLong(), failed);
  }

  private static List<String> texts(List<JsonWebKey> keys) {
    return keys.stream().map(JsonWebKey::toJson).sorted().toList();
  }

  private long age(CachedKeys now) {
    return nanos.getAsLong() - now.readAt();
  }

  private record CachedKeys(List<JsonWebKey> keys, long readAt, boolean present) {}

  private record Attempt(long at, boolean failed) {}
}
