package io.restante.access.ratelimit;

import java.util.Locale;

/**
 * The rate limits, with their default rates. docs/operations/configuration.md has the same table.
 */
public enum RateLimit {
  /** All requests to the API from a client address. Checked before the token. */
  ADDRESS(120_000, 4_000, "requests from this address"),
  /** Requests of a client address without a token, or with one that is not valid. */
  UNAUTHENTICATED(600, 100, "requests without a valid token from this address"),
  /** Requests of a subject with a JWT that is well signed, but has expired. */
  EXPIRED(600, 100, "requests with an expired token of this subject. Renew the token"),
  /** Envelopes that a principal submits. A batch counts all its items. */
  SUBMIT(60_000, 2_000, "submits of this principal"),
  /** Requests of a principal that change nothing. */
  READ(30_000, 1_000, "reads of this principal"),
  /** Requests of a principal that change something, except submits. */
  WRITE(30_000, 1_000, "writes of this principal"),
  /** Requests of a principal to routes for administrators. */
  ADMINISTRATION(1_200, 200, "administrative requests of this principal"),
  /** Requests of a principal that are refused because a grant is missing. Each is audited. */
  REFUSED(60, 60, "refused requests of this principal");

  private final long perMinute;
  private final long burst;
  private final String requests;

  RateLimit(long perMinute, long burst, String requests) {
    this.perMinute = perMinute;
    this.burst = burst;
    this.requests = requests;
  }

  /** Returns the name in settings and metrics. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the default rate. */
  BucketRate standard() {
    return new BucketRate(perMinute, burst);
  }

  /** Returns the limited requests, as error messages name them. */
  String requests() {
    return requests;
  }
}
