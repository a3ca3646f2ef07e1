package io.restante.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.Collections;

/** The check of the certificate. With a wrong one, WildFly would start, but serve no HTTPS. */
final class TlsKeyStore {

  static final String FILE = "RESTANTE_TLS_KEYSTORE";
  static final String PASSWORD = "RESTANTE_TLS_PASSWORD";

  private TlsKeyStore() {}

  /** Fails unless the password opens the file, and the file has a private key. */
  static void check(Path file, String password) {
    String subject = FILE + " is " + file + ", but ";
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IllegalArgumentException(
          subject + "the user " + System.getProperty("user.name") + " cannot read such a file");
    }
    try {
      KeyStore store = KeyStore.getInstance(file.toFile(), password.toCharArray());
      for (String alias : Collections.list(store.aliases())) {
        if (store.isKeyEntry(alias)) {
          return;
        }
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          e.getCause() instanceof UnrecoverableKeyException
              ? PASSWORD + " does not open " + file + ". Correct the password"
              : subject + "this is no PKCS 12 file. Create one with: openssl pkcs12 -export",
          e);
    }
    throw new IllegalArgumentException(subject + "this file has no private key. Add the key");
  }
}
