package io.restante.delivery.transfer;

import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.SettingsReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.ssl.SSLContextBuilder;

/**
 * The connection settings of a peer: another installation to which forwards send.
 *
 * @param url the base of its API, without a slash at the end
 * @param trust the certificate authorities, or null for those of the JDK
 * @param keystore the client certificate, or null
 */
record PeerConfig(
    String url, String token, FileVersion trust, FileVersion keystore, String keystorePassword) {
  private static final Set<String> LOCALHOST = Set.of("localhost", "127.0.0.1", "[::1]");
  private static final String HIDDEN = "…";

  /**
   * A file with the time of its last change, so that a renewed certificate counts as a changed
   * setting.
   */
  record FileVersion(Path path, FileTime changedAt) {}

  static PeerConfig read(SettingsReader settings, String name) {
    String prefix = "restante.peer." + name;
    return new PeerConfig(
        url(settings, prefix + ".url"),
        token(settings, prefix + ".token"),
        file(settings, prefix + ".trust"),
        file(settings, prefix + ".keystore"),
        settings.text(prefix + ".keystore-password").orElse(""));
  }

  SSLContext tls() throws IOException, GeneralSecurityException {
    SSLContextBuilder tls = SSLContextBuilder.create();
    if (trust != null) {
      tls.loadTrustMaterial(
          authorities(),
          (chain, algorithm) -> {
            // The JDK ignores the dates of a certificate that is itself in the file.
            chain[0].checkValidity();
            // False leaves the decision about trust to the JDK.
            return false;
          });
    }
    if (keystore != null) {
      tls.loadKeyMaterial(
          keystore.path(), keystorePassword.toCharArray(), keystorePassword.toCharArray());
    }
    return tls.build();
  }

  /** Leaves out the secrets, because changed settings are logged. */
  @Override
  public String toString() {
    return url;
  }

  private KeyStore authorities() throws IOException, GeneralSecurityException {
    KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
    authorities.load(null, null);
    try (InputStream pem = Files.newInputStream(trust.path())) {
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        authorities.setCertificateEntry(Integer.toString(authorities.size()), certificate);
      }
    }
    return authorities;
  }

  private static String url(SettingsReader settings, String key) {
    String url = settings.text(key).orElse("");
    if (!isAllowed(url)) {
      throw new ConfigurationException(
          key,
          url.replaceAll("(?<=//).*@|[?].*", HIDDEN),
          "a URL such as https://host/restante/v1, with http only for localhost");
    }
    return url.replaceFirst("/$", "");
  }

  private static boolean isAllowed(String text) {
    try {
      URI url = new URI(text);
      return url.getHost() != null
          && url.getUserInfo() == null
          && url.getQuery() == null
          && url.getFragment() == null
          && url.getPort() <= 65_535
          && ("https".equals(url.getScheme())
              || ("http".equals(url.getScheme()) && LOCALHOST.contains(url.getHost())));
    } catch (URISyntaxException malformed) {
      return false;
    }
  }

  private static String token(SettingsReader settings, String key) {
    String token = settings.text(key).orElse("");
    if (!token.matches("[!-~]+")) {
      throw new ConfigurationException(
          key, token.isEmpty() ? "" : HIDDEN, "a token that the peer has issued");
    }
    return token;
  }

  private static FileVersion file(SettingsReader settings, String key) {
    Path path = settings.text(key).map(Path::of).orElse(null);
    try {
      return path == null ? null : new FileVersion(path, Files.getLastModifiedTime(path));
    } catch (IOException e) {
      throw new ConfigurationException(key, path.toString(), "the path of a file", e);
    }
  }
}
