package io.restante.web.request;

import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;

/**
 * The defaults of settings that other settings limit. If a request leaves such a setting out, and
 * it still has its default, it adapts to the limit instead of being refused.
 */
public final class Defaults {

  private Defaults() {}

  /**
   * Returns the value of an absent setting that must not exceed a limit.
   *
   * @param usual the default of the setting
   * @param before the limit before the request
   */
  public static long atMost(long present, long usual, long before, long limit) {
    return present == Math.min(usual, before) && limit > 0 ? Math.min(present, limit) : present;
  }

  /** Returns the delays after a request, whose fields may be null. */
  public static RetryPolicy retry(
      RetryPolicy present, Long base, Long max, Double factor, RetryJitter jitter) {
    RetryPolicy usual = RetryPolicy.DEFAULT;
    long longest = max == null ? present.maxMillis() : max;
    if (max == null
        && base != null
        && longest == Math.max(usual.maxMillis(), present.baseMillis())) {
      longest = Math.max(longest, base);
    }
    return new RetryPolicy(
        base == null
            ? atMost(present.baseMillis(), usual.baseMillis(), present.maxMillis(), longest)
            : base,
        longest,
        factor == null ? present.factor() : factor,
        jitter == null ? present.jitter() : jitter);
  }
}
