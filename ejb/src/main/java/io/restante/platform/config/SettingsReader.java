package io.restante.platform.config;

import io.restante.identifier.Quantities;
import io.restante.identifier.SettingNames;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/**
 * Reads the settings {@code restante.*} by MicroProfile Config: from system properties, environment
 * variables ({@code RESTANTE_*}) and the config source of the server. A value that is malformed or
 * out of range causes a {@link ConfigurationException}, which stops the deployment.
 */
@ApplicationScoped
public class SettingsReader {
  private static final Logger LOG = Logger.getLogger("io.restante.config.Settings");

  private Config config;

  /** For the container. */
  protected SettingsReader() {}

  @Inject
  public SettingsReader(Config config) {
    this.config = config;
  }

  /** Runs before the first read, so the log has the warnings also if a missing setting follows. */
  @PostConstruct
  void warnOfUnknownNames() {
    Stream<String> names = StreamSupport.stream(config.getPropertyNames().spliterator(), false);
    SettingNames.warnings(names, System.getenv()).forEach(LOG::warn);
  }

  /**
   * Returns the value of a setting. Ignores {@code RESTANTE_AMQP_PORT=tcp://…}, which Kubernetes
   * sets for a Service {@code restante-amqp}.
   */
  public Optional<String> text(String key) {
    return config
        .getOptionalValue(key, String.class)
        .map(String::strip)
        .filter(v -> !v.isEmpty() && !(key.endsWith(".port") && v.startsWith("tcp://")));
  }

  public boolean flag(String key, boolean otherwise) {
    return text(key)
        .map(
            value ->
                switch (value) {
                  case "true", "on" -> true;
                  case "false", "off" -> false;
                  default -> throw new ConfigurationException(key, value, "true or false");
                })
        .orElse(otherwise);
  }

  public long number(String key, long otherwise, long min, long max) {
    return number(key, min, max).orElse(otherwise);
  }

  private Optional<Long> number(String key, long min, long max) {
    String range = min + " to " + max;
    return text(key)
        .map(
            value ->
                parse(
                    key,
                    value,
                    "a whole number of " + range,
                    typed ->
                        Quantities.bytes(typed)
                            .filter(any -> key.endsWith("bytes"))
                            .orElseGet(() -> Long.valueOf(typed))))
        .map(
            number -> {
              if (number < min || number > max) {
                throw new ConfigurationException(key, number.toString(), range);
              }
              return number;
            });
  }

  /** Returns a duration, such as {@code 24h} or, in the format of ISO 8601, {@code PT24H}. */
  public Duration duration(String key, Duration otherwise, Duration min, Duration max) {
    String range = "a duration of " + min + " to " + max;
    Duration duration =
        text(key)
            .map(
                value ->
                    parse(
                        key,
                        value,
                        range,
                        typed -> Quantities.duration(typed).orElseGet(() -> Duration.parse(typed))))
            .orElse(otherwise);
    if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      throw new ConfigurationException(key, text(key).orElseGet(duration::toString), range);
    }
    return duration;
  }

  private static <T> T parse(String key, String value, String range, Function<String, T> parser) {
    try {
      return parser.apply(value);
    } catch (NumberFormatException | DateTimeParseException e) {
      throw new ConfigurationException(key, value, range, e);
    }
  }
}
