package io.restante.engine.idempotency;

import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/**
 * The settings of stored answers.
 *
 * @param retention how long an answer is stored, {@code restante.idempotency.retention}: 24 hours
 *     to 30 days
 */
public record IdempotencyConfig(Duration retention) {
  private static final Duration MIN_RETENTION = Duration.ofHours(24);
  private static final Duration MAX_RETENTION = Duration.ofDays(30);

  /** Reads the settings. */
  @ApplicationScoped
  static class Reader {
    @Produces
    IdempotencyConfig read(SettingsReader settings) {
      return new IdempotencyConfig(
          settings.duration(
              "restante.idempotency.retention", MIN_RETENTION, MIN_RETENTION, MAX_RETENTION));
    }
  }
}
