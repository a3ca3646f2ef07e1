package io.restante.queue.service;

import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/**
 * The settings of queues.
 *
 * @param finishedMaxAge how long finished messages and finished redrive jobs are stored. The id of
 *     a message stays taken for this time; {@code restante.queue.finished.max-age}
 */
public record QueueConfig(Duration finishedMaxAge) {
  private static final Duration MIN = Duration.ofMinutes(1);
  private static final Duration MAX = Duration.ofDays(3650);

  static QueueConfig read(SettingsReader settings) {
    return new QueueConfig(
        settings.duration("restante.queue.finished.max-age", Duration.ofDays(30), MIN, MAX));
  }

  @ApplicationScoped
  static class Reader {
    @Produces
    QueueConfig read(SettingsReader settings) {
      return QueueConfig.read(settings);
    }
  }
}
