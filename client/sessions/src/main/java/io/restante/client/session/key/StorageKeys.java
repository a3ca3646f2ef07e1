package io.restante.client.session.key;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javax.crypto.SecretKey;

/**
 * The place where the keys of one store are kept. Keys are AES keys of 256 bits, numbered from 1.
 * The client calls one method at a time.
 */
public interface StorageKeys {
  /** Returns the key, or nothing if it does not exist. A key that cannot be read is an error. */
  Optional<SecretKey> find(int number) throws IOException;

  /** Adds a key, and returns when it is durable. */
  void add(int number, SecretKey key) throws IOException;

  /** Removes a key if it exists. */
  void remove(int number) throws IOException;

  /**
   * Returns keys in a PKCS 12 file. The client creates the file, with mode 600 on POSIX systems.
   */
  static StorageKeys pkcs12(Path file, char[] password) {
    return new Pkcs12Keys(file.toAbsolutePath(), password.clone());
  }

  /** Returns keys that end with the process, for tests. */
  static StorageKeys inMemory() {
    return new MemoryKeys();
  }
}
