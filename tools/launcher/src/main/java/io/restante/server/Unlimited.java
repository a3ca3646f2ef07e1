package io.restante.server;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The environment variables that switch off the rate limits of a server. Tests and benchmarks send
 * all requests from one machine, so they would only measure the limits. Settings in the console and
 * system properties take precedence.
 */
public final class Unlimited {
  private static final List<String> OF_VALID_CALLERS =
      List.of("address", "submit", "read", "write", "administration");
  private static final List<String> OF_OTHERS = List.of("unauthenticated", "expired", "refused");

  private Unlimited() {}

  /**
   * Returns the variables that switch off the limits for callers with a valid token and the
   * necessary grants.
   */
  public static Map<String, String> forValidCallers() {
    return environment(OF_VALID_CALLERS.stream());
  }

  /** Returns the variables that switch off all limits. */
  public static Map<String, String> forAll() {
    return environment(Stream.concat(OF_VALID_CALLERS.stream(), OF_OTHERS.stream()));
  }

  private static Map<String, String> environment(Stream<String> limits) {
    Function<String, String> name =
        limit -> "RESTANTE_RATELIMIT_" + limit.toUpperCase(Locale.ROOT) + "_PER_MINUTE";
    return limits.collect(Collectors.toUnmodifiableMap(name, limit -> "unlimited"));
  }
}
