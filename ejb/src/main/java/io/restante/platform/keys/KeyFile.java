package io.restante.platform.keys;

import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.prf.PrfConfig;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.restante.platform.config.ConfigurationException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The key file: one JSON object with a Tink keyset for each purpose. The keys of a keyset are in
 * the order in which they were added.
 *
 * <p>The file must be the same on every node. It is as secret as the data that it protects, so it
 * has the mode 600, and belongs in another backup than the database. The server reads it at its
 * start, and {@link KeyFileEditor} changes it.
 */
final class KeyFile {
  private static final String SETTING = "restante.keys.file";

  static {
    try {
      AeadConfig.register();
      PrfConfig.register();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The encryption library Tink cannot be initialized.", e);
    }
  }

  private final Map<KeyPurpose, KeysetHandle> keysets;

  private KeyFile(Map<KeyPurpose, KeysetHandle> keysets) {
    this.keysets = keysets;
  }

  /**
   * A key of a keyset.
   *
   * @param primary whether new data is encrypted or hashed with this key
   */
  record KeyEntry(long id, boolean primary) {}

  static KeyFile read(Path file) {
    try {
      JsonObject json = object(JsonParser.parseString(Files.readString(file)));
      Map<KeyPurpose, KeysetHandle> keysets = new EnumMap<>(KeyPurpose.class);
      for (KeyPurpose purpose : KeyPurpose.values()) {
        keysets.put(purpose, parse(json, purpose));
      }
      return new KeyFile(keysets);
    } catch (IOException | JsonParseException | GeneralSecurityException e) {
      throw new ConfigurationException(
          SETTING, file.toString(), "a readable key file of Restante", e);
    }
  }

  /**
   * Creates the file with new keys. If another node creates it at the same time, reads the keys of
   * that node.
   */
  static KeyFile create(Path file) {
    try {
      Map<KeyPurpose, KeysetHandle> keysets = new EnumMap<>(KeyPurpose.class);
      for (KeyPurpose purpose : KeyPurpose.values()) {
        keysets.put(
            purpose, KeysetHandle.generateNew(purpose.parameters(), RegistryConfiguration.get()));
      }
      KeyFile keys = new KeyFile(keysets);
      keys.write(file);
      return keys;
    } catch (FileAlreadyExistsException faster) {
      return read(file);
    } catch (IOException | GeneralSecurityException e) {
      throw new ConfigurationException(SETTING, file.toString(), "a file that can be created", e);
    }
  }

  KeysetHandle keyset(KeyPurpose purpose) {
    return keysets.get(purpose);
  }

  /** Returns the keys of a purpose, in the order in which they were added. */
  List<KeyEntry> entries(KeyPurpose purpose) {
    KeysetHandle keyset = keysets.get(purpose);
    return IntStream.range(0, keyset.size())
        .mapToObj(keyset::getAt)
        .map(key -> new KeyEntry(Integer.toUnsignedLong(key.getId()), key.isPrimary()))
        .toList();
  }

  /**
   * Returns a key file with one more key. This node decrypts with the new key, but does not encrypt
   * with it yet.
   */
  KeyFile add(KeyPurpose purpose) {
    return with(
        purpose,
        KeysetHandle.newBuilder(keysets.get(purpose))
            .addEntry(
                KeysetHandle.generateEntryFromParameters(purpose.parameters()).withRandomId()));
  }

  /**
   * Returns a key file with another primary key.
   *
   * @throws IllegalArgumentException if there is no such key
   */
  KeyFile makePrimary(KeyPurpose purpose, long id) {
    KeysetHandle.Builder keyset = KeysetHandle.newBuilder(keysets.get(purpose));
    keyset.getAt(place(purpose, id)).makePrimary();
    return with(purpose, keyset);
  }

  /**
   * Returns a key file without a key.
   *
   * @throws IllegalArgumentException if there is no such key, or if it is the primary key
   */
  KeyFile remove(KeyPurpose purpose, long id) {
    int place = place(purpose, id);
    if (entries(purpose).get(place).primary()) {
      throw new IllegalArgumentException(
          "Key " + id + " is the primary key: make another one primary first.");
    }
    return with(purpose, KeysetHandle.newBuilder(keysets.get(purpose)).deleteAt(place));
  }

  /** Replaces a key file atomically. The new file has the same owner. */
  void replace(Path file) throws IOException {
    replace(file, Files.getOwner(file));
  }

  /**
   * Creates or replaces a key file atomically. A crash leaves the old or the new file. The new one
   * is on the disk when this returns, so a later change of another file cannot overtake it.
   */
  void replace(Path file, UserPrincipal owner) throws IOException {
    Path draft = draft(file);
    try {
      if (!owner.equals(Files.getOwner(draft))) {
        Files.setOwner(draft, owner);
      }
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      flushDirectoryOf(file);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /**
   * Writes a new file. It gets its name when it is complete, so that no node reads a part of it.
   */
  private void write(Path file) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Path draft = draft(file);
    try {
      Files.createLink(file, draft);
      flushDirectoryOf(file);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private Path draft(Path file) throws IOException {
    Path draft =
        Files.createTempFile(
            file.toAbsolutePath().getParent(),
            "keys",
            ".new",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try {
      JsonObject json = new JsonObject();
      keysets.forEach((purpose, keyset) -> json.add(purpose.field(), serialize(keyset)));
      Files.writeString(draft, json.toString(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      return draft;
    } catch (IOException e) {
      Files.deleteIfExists(draft);
      throw e;
    }
  }

  private static void flushDirectoryOf(Path file) {
    try (FileChannel directory = FileChannel.open(file.toAbsolutePath().getParent())) {
      directory.force(true);
    } catch (IOException unsupported) {
      // Some file systems cannot flush a directory. The file has its name all the same.
    }
  }

  private KeyFile with(KeyPurpose purpose, KeysetHandle.Builder keyset) {
    try {
      Map<KeyPurpose, KeysetHandle> changed = new EnumMap<>(keysets);
      changed.put(purpose, keyset.build());
      return new KeyFile(changed);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The keyset cannot be changed.", e);
    }
  }

  private int place(KeyPurpose purpose, long id) {
    List<Long> ids = entries(purpose).stream().map(KeyEntry::id).toList();
    if (!ids.contains(id)) {
      throw new IllegalArgumentException(
          "There is no " + purpose.field() + " key " + id + ". The file has the keys " + ids + ".");
    }
    return ids.indexOf(id);
  }

  private static KeysetHandle parse(JsonObject json, KeyPurpose purpose)
      throws GeneralSecurityException {
    String field = purpose.names().stream().filter(json::has).findFirst().orElse(purpose.field());
    return TinkJsonProtoKeysetFormat.parseKeyset(
        object(json.get(field)).toString(),
        RegistryConfiguration.get(),
        InsecureSecretKeyAccess.get());
  }

  /**
   * Returns the element as an object. If it is none, the message of {@code getAsJsonObject} would
   * contain the element, which may be a key.
   */
  private static JsonObject object(JsonElement element) {
    if (element instanceof JsonObject object) {
      return object;
    }
    throw new JsonParseException("The key file has no JSON object where one is required.");
  }

  private static JsonObject serialize(KeysetHandle keyset) {
    try {
      return JsonParser.parseString(
              TinkJsonProtoKeysetFormat.serializeKeyset(
                  keyset, RegistryConfiguration.get(), InsecureSecretKeyAccess.get()))
          .getAsJsonObject();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The keyset cannot be written.", e);
    }
  }
}
