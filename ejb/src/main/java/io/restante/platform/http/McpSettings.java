package io.restante.platform.http;

import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The settings of the MCP endpoint: {@code restante.mcp} and {@code restante.mcp.*}. */
@ApplicationScoped
public class McpSettings {

  private static final String MODE = "restante.mcp";
  private static final String ORIGINS = "restante.mcp.origins";
  private static final String URL = "restante.mcp.url";
  private static final String SCOPE = "restante.mcp.scope";

  /** The URL is written into a header, between quotes. */
  private static final Pattern URL_FORM = Pattern.compile("https?://[\\w.:/~%\\[\\]-]*[\\w\\]]");

  /** The characters that RFC 6749 allows in a scope. */
  private static final Pattern SCOPE_FORM = Pattern.compile("[!#-\\[\\]-~]{1,256}");

  private LiveConfig<Values> values;

  /** For the container. */
  protected McpSettings() {}

  @Inject
  McpSettings(SettingsReader settings, Ticker ticker) {
    values = new LiveConfig<>(() -> read(settings), ticker::nanos);
  }

  /** The tools that the endpoint offers. */
  public enum Mode {
    OFF,
    READ,
    WRITE
  }

  /**
   * The current settings.
   *
   * @param url the URL of the endpoint as clients see it, if a proxy changes it
   * @param scopes those that a client asks the identity provider for
   */
  public record Values(
      Mode mode, AllowedOrigins.Origins origins, Optional<String> url, List<String> scopes) {

    @Override
    public String toString() {
      return mode == Mode.OFF
          ? "no MCP"
          : "MCP in the mode %s%s, for %s"
              .formatted(mode, url.map(text -> " at " + text).orElse(""), origins);
    }
  }

  public Values get() {
    return values.get();
  }

  private static Values read(SettingsReader settings) {
    return new Values(
        mode(settings.text(MODE).orElse("off")),
        AllowedOrigins.parse(ORIGINS, settings.text(ORIGINS).orElse("")),
        settings.text(URL).map(McpSettings::url),
        settings.text(SCOPE).map(McpSettings::scopes).orElse(List.of()));
  }

  private static Mode mode(String text) {
    return switch (text) {
      case "off" -> Mode.OFF;
      case "read" -> Mode.READ;
      case "write" -> Mode.WRITE;
      default -> throw new ConfigurationException(MODE, text, "off, read or write");
    };
  }

  private static String url(String text) {
    if (!URL_FORM.matcher(text).matches()) {
      throw new ConfigurationException(
          URL, text, "a URL such as https://restante.example.com/restante/v1/mcp");
    }
    return text;
  }

  private static List<String> scopes(String text) {
    List<String> scopes = List.of(text.strip().split("\\s+", -1));
    if (!scopes.stream().allMatch(SCOPE_FORM.asMatchPredicate())) {
      throw new ConfigurationException(
          SCOPE, text, "scopes with spaces between them, such as api://restante/access");
    }
    return scopes;
  }
}
