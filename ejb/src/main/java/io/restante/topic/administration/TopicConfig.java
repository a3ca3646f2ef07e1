package io.restante.topic.administration;

import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/**
 * The settings of topics.
 *
 * @param idMaxAge how long the id of a removed event stays taken, counted from its publish; {@code
 *     restante.topic.id.max-age}
 */
public record TopicConfig(Duration idMaxAge) {
  private static final Duration MIN = Duration.ofMinutes(1);
  private static final Duration MAX = Duration.ofDays(3650);

  static TopicConfig read(SettingsReader settings) {
    return new TopicConfig(
        settings.duration("restante.topic.id.max-age", Duration.ofDays(30), MIN, MAX));
  }

  @ApplicationScoped
  static class Reader {
    @Produces
    TopicConfig read(SettingsReader settings) {
      return TopicConfig.read(settings);
    }
  }
}
