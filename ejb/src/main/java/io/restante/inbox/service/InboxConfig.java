package io.restante.inbox.service;

import io.restante.inbox.Inbox;
import io.restante.inbox.InboxPurgeRequest;
import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the inbox.
 *
 * @param maxAttempts the number of failures after which a message is dead, unless the consumer has
 *     its own limit; {@code restante.inbox.max-attempts}
 * @param completedMaxAge how long records of completed messages, and of open messages without a
 *     failure, are kept; {@code restante.inbox.completed.max-age}
 * @param incompleteMaxAge how long the record of an open message is kept after its last failure;
 *     {@code restante.inbox.incomplete.max-age}; empty for ever
 * @param deadMaxAge how long the record of a dead message is kept; {@code
 *     restante.inbox.dead.max-age}; empty for ever
 * @param longestRedelivery the longest time after which a broker may still deliver a message again;
 *     {@code restante.inbox.redelivery.longest}
 */
record InboxConfig(
    int maxAttempts,
    Duration completedMaxAge,
    Optional<Duration> incompleteMaxAge,
    Optional<Duration> deadMaxAge,
    Duration longestRedelivery) {
  private static final Duration MIN = Duration.ofMinutes(1);
  private static final Duration MAX = Duration.ofDays(3650);

  static InboxConfig read(SettingsReader settings) {
    return new InboxConfig(
        (int) settings.number("restante.inbox.max-attempts", 10, 1, Inbox.MAX_ATTEMPTS),
        settings.duration(
            "restante.inbox.completed.max-age", InboxPurgeRequest.DEFAULT_COMPLETED, MIN, MAX),
        optional(settings, "restante.inbox.incomplete.max-age"),
        optional(settings, "restante.inbox.dead.max-age"),
        settings.duration(
            "restante.inbox.redelivery.longest", Duration.ofHours(1), Duration.ZERO, MAX));
  }

  /**
   * Returns true if a message may be delivered again after its record was deleted. Then it would be
   * handled twice.
   */
  boolean forgetsTooEarly() {
    return completedMaxAge.compareTo(longestRedelivery) < 0;
  }

  private static Optional<Duration> optional(SettingsReader settings, String key) {
    return settings.text(key).map(value -> settings.duration(key, MAX, MIN, MAX));
  }

  /** Reads the settings. */
  @ApplicationScoped
  static class Reader {
    @Produces
    InboxConfig read(SettingsReader settings) {
      return InboxConfig.read(settings);
    }
  }
}
