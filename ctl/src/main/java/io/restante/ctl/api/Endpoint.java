package io.restante.ctl.api;

import io.restante.ctl.terminal.Failure;
import io.restante.ctl.terminal.Input;
import io.restante.ctl.terminal.Json;
import io.restante.ctl.terminal.Terminal;
import java.net.URI;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The address of a server, and the token for it.
 *
 * @param origin where the URL comes from, for messages
 */
public record Endpoint(String url, String token, String origin) {
  private static final int LARGEST_FILE = 64 << 10;
  private static final Pattern LOOPBACK =
      Pattern.compile("(http://)?(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?(/.*)?");

  /**
   * Returns the endpoint of the options, the environment, or a development server.
   *
   * @param url the option, or null
   * @param tokenFile the option, or null
   */
  public static Endpoint find(Terminal terminal, String url, String tokenFile) {
    String origin = url == null ? "RESTANTE_URL" : "--url";
    Optional<String> address =
        Optional.ofNullable(url)
            .or(() -> terminal.variable("RESTANTE_URL"))
            .map(given -> baseUrl(given, origin));
    Optional<String> token =
        Optional.ofNullable(tokenFile)
            .map(file -> read(terminal, file))
            .or(() -> terminal.variable("RESTANTE_TOKEN"))
            .map(given -> token(given, tokenFile == null ? "RESTANTE_TOKEN" : tokenFile));
    if (address.isPresent() && token.isPresent()) {
      return new Endpoint(address.get(), token.get(), origin);
    }
    Optional<Endpoint> development = ofDevelopmentServer(terminal);
    if (address.isPresent()) {
      return development
          .filter(found -> found.url.equals(address.get()))
          .orElseThrow(
              () ->
                  Failure.invalid(
                      "There is no token for %s. Set RESTANTE_TOKEN, or use --token-file."
                          .formatted(address.get())));
    }
    // A file in the working directory must not lead the user's own token to another machine.
    return development
        .filter(found -> token.isEmpty() || LOOPBACK.matcher(found.url).matches())
        .map(found -> new Endpoint(found.url, token.orElse(found.token), found.origin))
        .orElseThrow(
            () ->
                Failure.invalid(
                    "No server is known. Set RESTANTE_URL and RESTANTE_TOKEN, use a --context, or start a"
                        + " development server with: bin/restante dev"));
  }

  /** Returns the endpoint for a URL and a token as a user has written them. */
  public static Endpoint of(String url, String token, String origin) {
    return new Endpoint(baseUrl(url, origin), token(token, origin), origin);
  }

  /** Returns the text of a file with a token. */
  public static String read(Terminal terminal, String file) {
    return terminal.read(file, LARGEST_FILE).text();
  }

  /** Returns the base of the API for the address of a server, of its API or of its console. */
  static String baseUrl(String given, String origin) {
    String url = given.strip().replaceFirst("/operator/#.*", "").replaceFirst("/+$", "");
    if (!url.contains("://")) {
      url = (LOOPBACK.matcher(url).matches() ? "http://" : "https://") + url;
    }
    if (!isUrl(url)) {
      // The message leaves the URL out, because it may have a password.
      throw Failure.invalid(
          origin + " must be a URL such as https://host:8443, without a user or a query.");
    }
    return url.endsWith("/v1")
        ? url
        : url.replaceFirst("(?<!/)/restante(/operator)?$", "") + "/restante/v1";
  }

  @Override
  public String toString() {
    return url;
  }

  private static boolean isUrl(String url) {
    try {
      URI uri = URI.create(url);
      return url.matches("https?://[^@?#]+") && uri.getHost() != null && uri.getPort() <= 0xFFFF;
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  private static String token(String given, String origin) {
    String token = given.strip().replaceFirst("^(?i)Bearer +", "");
    if (!token.matches("[!-~]+")) {
      throw Failure.invalid(origin + " must have one token, such as rst_…, and nothing else.");
    }
    return token;
  }

  private static Optional<Endpoint> ofDevelopmentServer(Terminal terminal) {
    return Stream.of(
            terminal.variable("RESTANTE_DATA_DIR"),
            Optional.of(".restante"),
            Optional.ofNullable(System.getProperty("restante.home")).map(h -> h + "/.restante"))
        .flatMap(Optional::stream)
        .map(directory -> directory + "/run.json")
        .filter(file -> Files.exists(terminal.path(file)))
        .findFirst()
        .map(file -> ofRunFile(terminal.read(file, LARGEST_FILE)));
  }

  private static Endpoint ofRunFile(Input file) {
    String text = file.text();
    if (Json.fault(text).isEmpty()
        && Json.read(text) instanceof Map<?, ?> facts
        && facts.get("baseUrl") instanceof String url
        && facts.get("adminToken") instanceof String token) {
      return of(url, token, file.name());
    }
    throw Failure.invalid(
        file.name() + " lacks baseUrl or adminToken. Start the development server again.");
  }
}
