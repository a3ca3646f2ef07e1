package io.restante.platform.time;

import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/**
 * Provides the clock of the application: in UTC and whole milliseconds, like the database.
 *
 * <p>With {@code restante.clock.adjustable=true}, for tests only, system properties change the
 * clock while the server runs. {@code restante.clock.offset-millis} is added to the time. While
 * {@code restante.clock.stopped-at-millis} is set, the clock stops at this time.
 */
@ApplicationScoped
public class ServerClock {
  private Clock clock;

  /** For the container. */
  protected ServerClock() {}

  @Inject
  public ServerClock(SettingsReader settings) {
    Clock system = Clock.tickMillis(java.time.ZoneOffset.UTC);
    clock =
        settings.flag("restante.clock.adjustable", false) ? new AdjustableClock(system) : system;
  }

  @Produces
  public Clock clock() {
    return clock;
  }

  public boolean isAdjustable() {
    return clock instanceof AdjustableClock;
  }

  private static final class AdjustableClock extends Clock {
    private final Clock base;

    AdjustableClock(Clock base) {
      this.base = base;
    }

    @Override
    public ZoneId getZone() {
      return base.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return new AdjustableClock(base.withZone(zone));
    }

    @Override
    public Instant instant() {
      Long stoppedAt = Long.getLong("restante.clock.stopped-at-millis");
      if (stoppedAt != null) {
        return Instant.ofEpochMilli(stoppedAt);
      }
      return base.instant()
          .plus(Duration.ofMillis(Long.getLong("restante.clock.offset-millis", 0)));
    }
  }
}
