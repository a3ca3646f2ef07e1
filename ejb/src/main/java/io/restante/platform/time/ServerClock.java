package io.restante.platform.time;

import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.UnaryOperator;

/**
 * Provides the clock of this node: in UTC and whole milliseconds, like the database. {@link
 * ExpiryClock} derives the time of the application from it.
 *
 * <p>With {@code restante.clock.adjustable=true}, for tests only, system properties change the
 * clock while the server runs. {@code restante.clock.offset-millis} is added to the time. While
 * {@code restante.clock.stopped-at-millis} is set, the clock stops at this time.
 */
@ApplicationScoped
public class ServerClock {
  private static final Clock SYSTEM = Clock.tickMillis(java.time.ZoneOffset.UTC);

  private Clock clock;

  /** For the container. */
  protected ServerClock() {}

  @Inject
  public ServerClock(SettingsReader settings) {
    clock =
        settings.flag("restante.clock.adjustable", false) ? new AdjustableClock(SYSTEM) : SYSTEM;
  }

  public Clock clock() {
    return clock;
  }

  public boolean isAdjustable() {
    return clock instanceof AdjustableClock;
  }

  /** Returns the clock of the machine, which the timers of the JVM follow. */
  public Clock system() {
    return SYSTEM;
  }

  /**
   * Returns a function from a current time of {@link #clock} to the time without a test's changes.
   */
  public UnaryOperator<Instant> unadjusted() {
    return isAdjustable() ? adjusted -> SYSTEM.instant() : UnaryOperator.identity();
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
