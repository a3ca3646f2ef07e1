package io.restante.platform.http;

import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The origins whose pages may call the API: {@code restante.cors.origins}. The default is none. */
@ApplicationScoped
public class AllowedOrigins {
  private static final String KEY = "restante.cors.origins";
  private static final String ANY = "*";

  /** A browser sends no path, and no port that is the default of the scheme. */
  private static final Pattern ORIGIN =
      Pattern.compile("([a-z][a-z0-9+.-]*)://([a-z0-9_.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?/?");

  private static final Set<String> DEFAULT_PORTS = Set.of("http:80", "https:443");

  private LiveConfig<Origins> origins;

  /** For the container. */
  protected AllowedOrigins() {}

  @Inject
  AllowedOrigins(SettingsReader settings, Ticker ticker) {
    origins = new LiveConfig<>(() -> parse(settings.text(KEY).orElse("")), ticker::nanos);
  }

  /** The origins, as browsers spell them. */
  public record Origins(List<String> all) {

    public boolean contain(String origin) {
      return all.contains(origin) || all.contains(ANY);
    }

    @Override
    public String toString() {
      return all.isEmpty() ? "no pages of other origins" : "pages of the origins " + all;
    }
  }

  public Origins get() {
    return origins.get();
  }

  static Origins parse(String text) {
    return parse(KEY, text);
  }

  static Origins parse(String key, String text) {
    return new Origins(
        Stream.of(text.split("[,\\s]+", -1))
            .filter(origin -> !origin.isEmpty())
            .map(origin -> origin.equals(ANY) ? ANY : normalized(key, origin))
            .toList());
  }

  private static String normalized(String key, String origin) {
    Matcher parts = ORIGIN.matcher(origin.toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw new ConfigurationException(
          key, origin, "origins such as https://shop.example.com, comma separated, or *");
    }
    String port = Objects.requireNonNullElse(parts.group(3), "");
    return parts.group(1)
        + "://"
        + parts.group(2)
        + (DEFAULT_PORTS.contains(parts.group(1) + port) ? "" : port);
  }
}
