package io.restante.access.ratelimit;

import io.restante.platform.config.SettingsReader;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The rates of {@code restante.ratelimit.<limit>.per-minute} and {@code .burst}.
 *
 * @param rates the rates by limit. An unlimited one has no entry
 */
record RateConfig(Map<RateLimit, BucketRate> rates) {
  private static final String PREFIX = "restante.ratelimit.";
  private static final String UNLIMITED = "unlimited";
  private static final long MAX_RATE = 100_000_000;

  /**
   * The longest time in which a bucket becomes full. It limits the burst, so that an unused bucket
   * can be removed soon.
   */
  static final int MAX_REFILL_MINUTES = 60;

  RateConfig {
    rates = Map.copyOf(rates);
  }

  static RateConfig read(SettingsReader settings) {
    Map<RateLimit, BucketRate> rates = new EnumMap<>(RateLimit.class);
    for (RateLimit limit : RateLimit.values()) {
      rate(settings, limit).ifPresent(rate -> rates.put(limit, rate));
    }
    return new RateConfig(rates);
  }

  Optional<BucketRate> of(RateLimit limit) {
    return Optional.ofNullable(rates.get(limit));
  }

  private static Optional<BucketRate> rate(SettingsReader settings, RateLimit limit) {
    String perMinute = PREFIX + limit.text() + ".per-minute";
    if (settings.text(perMinute).filter(UNLIMITED::equals).isPresent()) {
      return Optional.empty();
    }
    long rate = settings.number(perMinute, limit.standard().perMinute(), 1, MAX_RATE);
    long maxBurst = Math.min(MAX_RATE, rate * MAX_REFILL_MINUTES);
    long burst =
        settings.number(
            PREFIX + limit.text() + ".burst",
            Math.min(limit.standard().burst(), maxBurst),
            1,
            maxBurst);
    return Optional.of(new BucketRate(rate, burst));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("rate limits");
    for (RateLimit limit : RateLimit.values()) {
      text.append(text.indexOf(":") < 0 ? ": " : "; ")
          .append(limit.text())
          .append(' ')
          .append(of(limit).map(BucketRate::toString).orElse(UNLIMITED));
    }
    return text.toString();
  }
}
