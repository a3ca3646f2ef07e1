package io.restante.access.ratelimit;

/**
 * The rate and the size of a token bucket.
 *
 * @param perMinute the tokens that the bucket gets in a minute, evenly
 * @param burst the tokens in a full bucket. A new bucket is full
 */
record BucketRate(long perMinute, long burst) {
  @Override
  public String toString() {
    return perMinute + " a minute, " + burst + " at once";
  }
}
