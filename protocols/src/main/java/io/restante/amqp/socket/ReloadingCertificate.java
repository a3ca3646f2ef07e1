package io.restante.amqp.socket;

import io.restante.platform.database.FailureLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jboss.logging.Logger;

/**
 * Loads the TLS certificate from a key store, and reloads it when the file changes. A new
 * connection gets the current certificate.
 */
final class ReloadingCertificate {
  private static final Logger LOG = Logger.getLogger("io.restante.amqp.socket.Certificate");

  private final Path file;
  private final char[] password;
  private FileTime version;
  private SSLContext context;

  /**
   * @throws IOException if the file cannot be read, or the password is wrong
   * @throws GeneralSecurityException if the file has no usable key
   */
  ReloadingCertificate(Path file, String password) throws IOException, GeneralSecurityException {
    this.file = file;
    this.password = password.toCharArray();
    version = Files.getLastModifiedTime(file);
    context = read();
  }

  /** If a changed file is unusable, the earlier certificate stays. */
  synchronized SSLContext current() {
    try {
      FileTime present = Files.getLastModifiedTime(file);
      if (!present.equals(version)) {
        version = present;
        context = read();
        LOG.infof("AMQP uses the new certificate in %s.", file);
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException unusable) {
      FailureLog.failed("The read of the certificate for AMQP", unusable);
    }
    return context;
  }

  private SSLContext read() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(file.toFile(), password);
    boolean hasKey = false;
    for (String alias : Collections.list(store.aliases())) {
      hasKey |= store.isKeyEntry(alias);
    }
    if (!hasKey) {
      throw new GeneralSecurityException("The file has no private key.");
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    return tls;
  }
}
