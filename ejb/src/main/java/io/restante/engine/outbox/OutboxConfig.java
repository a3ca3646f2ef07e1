package io.restante.engine.outbox;

import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/**
 * The settings of the outbox.
 *
 * @param doneMaxAge how long events are kept after they were carried out; {@code
 *     restante.outbox.done.max-age}
 * @param deadMaxAge how long dead events are kept; {@code restante.outbox.dead.max-age}
 */
public record OutboxConfig(Duration doneMaxAge, Duration deadMaxAge) {
  private static final Duration MIN = Duration.ofMinutes(1);
  private static final Duration MAX = Duration.ofDays(365);

  /** Reads the settings. */
  @ApplicationScoped
  static class Reader {
    @Produces
    OutboxConfig read(SettingsReader settings) {
      return new OutboxConfig(
          settings.duration("restante.outbox.done.max-age", Duration.ofDays(1), MIN, MAX),
          settings.duration("restante.outbox.dead.max-age", Duration.ofDays(30), MIN, MAX));
    }
  }
}
