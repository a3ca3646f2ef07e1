package io.restante.client.session.key;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import javax.crypto.SecretKey;

/**
 * Keys in a PKCS 12 file. A change replaces the file atomically, so a crash leaves the old or the
 * new one.
 */
final class Pkcs12Keys implements StorageKeys {
  private final Path file;
  private final char[] password;

  Pkcs12Keys(Path file, char[] password) {
    this.file = file;
    this.password = password;
  }

  @Override
  public Optional<SecretKey> find(int number) throws IOException {
    try {
      return Optional.ofNullable((SecretKey) load().getKey(alias(number), password));
    } catch (GeneralSecurityException e) {
      throw new IOException("Key " + number + " cannot be read from " + file + ".", e);
    }
  }

  @Override
  public void add(int number, SecretKey key) throws IOException {
    try {
      KeyStore keys = load();
      keys.setKeyEntry(alias(number), key, password, null);
      save(keys);
    } catch (GeneralSecurityException e) {
      throw new IOException("Key " + number + " cannot be added to " + file + ".", e);
    }
  }

  @Override
  public void remove(int number) throws IOException {
    try {
      KeyStore keys = load();
      keys.deleteEntry(alias(number));
      save(keys);
    } catch (GeneralSecurityException e) {
      throw new IOException("Key " + number + " cannot be removed from " + file + ".", e);
    }
  }

  private KeyStore load() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream content = Files.notExists(file) ? null : Files.newInputStream(file)) {
      keys.load(content, password);
    }
    return keys;
  }

  private void save(KeyStore keys) throws IOException, GeneralSecurityException {
    boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
    // The name is fixed, so that the next change removes the keys that a crash has left there.
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.deleteIfExists(next);
    if (posix) {
      Files.createFile(
          next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
    try (FileChannel channel =
        FileChannel.open(next, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      keys.store(Channels.newOutputStream(channel), password);
      channel.force(true);
    }
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    if (posix) {
      try (FileChannel directory = FileChannel.open(file.getParent())) {
        directory.force(true);
      }
    }
  }

  private static String alias(int number) {
    return "restante-storage-" + number;
  }
}
