package io.restante.platform.metrics;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.cumulative.CumulativeTimer;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.core.instrument.distribution.pause.PauseDetector;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A registry that counts as Prometheus expects: buckets only rise, and only a maximum expires. Its
 * superclass would empty the buckets each minute.
 */
final class CumulativeRegistry extends SimpleMeterRegistry {
  private static final DistributionStatisticConfig NO_EXPIRY =
      DistributionStatisticConfig.builder().expiry(Duration.ofDays(36_500)).bufferLength(1).build();

  CumulativeRegistry(Clock clock) {
    super(SimpleConfig.DEFAULT, clock);
  }

  @Override
  protected Timer newTimer(Meter.Id id, DistributionStatisticConfig config, PauseDetector pauses) {
    return new BucketTimer(id, clock, config, pauses);
  }

  private static final class BucketTimer extends CumulativeTimer {
    BucketTimer(
        Meter.Id id, Clock clock, DistributionStatisticConfig config, PauseDetector pauses) {
      super(
          id,
          clock,
          config,
          pauses,
          TimeUnit.SECONDS,
          defaultHistogram(clock, NO_EXPIRY.merge(config), false));
    }
  }
}
