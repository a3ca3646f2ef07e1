package io.restante.access.jwt;

import io.restante.platform.config.ConfigurationException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jose4j.http.Get;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;

/**
 * The place of an identity provider's public keys: a file or a URL. The URL must use TLS, unless it
 * is on this machine.
 */
record JwksLocation(String text) {
  private static final String ALLOWED = "a readable file or an https URL";
  private static final Set<String> LOOPBACK_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int MAX_BYTES = 512 << 10;
  private static final Duration FILE_REFRESH_INTERVAL = Duration.ofSeconds(10);
  private static final Duration URL_REFRESH_INTERVAL = Duration.ofMinutes(5);

  static JwksLocation parse(String setting, String text) {
    try {
      if (isUrl(text) ? isAllowed(URI.create(text)) : Files.isReadable(Path.of(text))) {
        return new JwksLocation(text);
      }
      throw new ConfigurationException(setting, text, ALLOWED);
    } catch (InvalidPathException e) {
      throw new ConfigurationException(setting, text, ALLOWED, e);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(setting, text, ALLOWED, e);
    }
  }

  /** Returns the age at which the keys must be read again. */
  Duration maxAge() {
    return isUrl(text) ? URL_REFRESH_INTERVAL : FILE_REFRESH_INTERVAL;
  }

  /** Reads the keys. Leaves out keys of unknown types. */
  List<JsonWebKey> read() throws IOException, JoseException {
    return new JsonWebKeySet(isUrl(text) ? fetch() : readFile()).getJsonWebKeys();
  }

  private String fetch() throws IOException {
    Get get = new Get();
    get.setConnectTimeout(TIMEOUT_MILLIS);
    get.setReadTimeout(TIMEOUT_MILLIS);
    get.setRetries(0);
    get.setResponseBodySizeLimit(MAX_BYTES);
    return get.get(text).getBody();
  }

  private String readFile() throws IOException {
    Path file = Path.of(text);
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException("The file of keys is larger than " + MAX_BYTES + " bytes.");
    }
    return Files.readString(file);
  }

  private static boolean isUrl(String text) {
    return text.regionMatches(true, 0, "https:", 0, 6)
        || text.regionMatches(true, 0, "http:", 0, 5);
  }

  /** Returns true if a URL uses TLS, or is on this machine. */
  static boolean isAllowed(URI url) {
    return url.getHost() != null
        && ("https".equalsIgnoreCase(url.getScheme()) || LOOPBACK_HOSTS.contains(url.getHost()));
  }
}
