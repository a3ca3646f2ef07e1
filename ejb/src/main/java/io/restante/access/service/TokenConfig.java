package io.restante.access.service;

import io.restante.error.ValidationFailedException;
import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The settings for new tokens.
 *
 * @param maxLifetime the longest lifetime of a new token, {@code restante.token.lifetime.maximum};
 *     empty for no limit
 */
record TokenConfig(Optional<Duration> maxLifetime) {
  private static final String MAX_LIFETIME_SETTING = "restante.token.lifetime.maximum";
  private static final Duration MAX_LIFETIME = Duration.ofDays(3650);

  static TokenConfig read(SettingsReader settings) {
    return new TokenConfig(
        settings
            .text(MAX_LIFETIME_SETTING)
            .map(
                value ->
                    settings.duration(
                        MAX_LIFETIME_SETTING, MAX_LIFETIME, Duration.ofMinutes(1), MAX_LIFETIME)));
  }

  /**
   * Returns when a new token expires, or null for never.
   *
   * @param wanted the time that the caller asks for, or null for the latest possible one
   * @throws ValidationFailedException if the time is not in the future, or too late
   */
  Instant end(Instant now, Instant wanted) {
    Instant latest = maxLifetime.map(now::plus).orElse(null);
    if (wanted == null) {
      return latest;
    }
    if (!wanted.isAfter(now)) {
      throw new ValidationFailedException("expiresAt", "must be in the future");
    }
    if (latest != null && wanted.isAfter(latest)) {
      throw new ValidationFailedException(
          "expiresAt", "must be at most " + maxLifetime.get().toSeconds() + " seconds from now");
    }
    return wanted;
  }

  /** Reads the settings. */
  @ApplicationScoped
  static class Reader {
    @Produces
    TokenConfig read(SettingsReader settings) {
      return TokenConfig.read(settings);
    }
  }
}
