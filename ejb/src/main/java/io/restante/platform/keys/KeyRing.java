package io.restante.platform.keys;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.prf.PrfSet;
import io.restante.platform.config.ConfigurationException;
import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Encrypts and hashes with the keys in {@code restante.keys.file}. If the file is missing, it is
 * created if {@code restante.keys.create} is set. Otherwise the deployment stops.
 */
@ApplicationScoped
public class KeyRing {
  private static final Logger LOG = Logger.getLogger("io.restante.keys.Keys");
  private static final int HASH_BYTES = 32;

  /** Encrypted data begins with this prefix of Tink: a format, and the id of the key. */
  private static final int PREFIX_BYTES = 1 + Integer.BYTES;

  private static final byte TINK_FORMAT = 1;

  private Aead encryption;
  private final CipherWarmUp warmUp = new CipherWarmUp();
  private PrfSet hashing;

  /** The ids of the hashing keys, the primary key first. */
  private List<Integer> hashingKeys;

  /** The missing encryption keys that were logged. Each is logged once. */
  private final Set<Long> missing = ConcurrentHashMap.newKeySet();

  private List<Long> encryptionKeys;
  private long primaryKey;

  /** For the container. */
  protected KeyRing() {}

  @Inject
  public KeyRing(SettingsReader settings) {
    this(load(settings));
  }

  private KeyRing(KeyFile file) {
    try {
      encryption =
          file.keyset(KeyPurpose.ENCRYPTION).getPrimitive(RegistryConfiguration.get(), Aead.class);
      hashing =
          file.keyset(KeyPurpose.HASHING).getPrimitive(RegistryConfiguration.get(), PrfSet.class);
      hashingKeys =
          Stream.concat(
                  Stream.of(hashing.getPrimaryId()), hashing.getPrfs().keySet().stream().sorted())
              .distinct()
              .toList();
      encryptionKeys =
          file.entries(KeyPurpose.ENCRYPTION).stream().map(KeyFile.KeyEntry::id).toList();
      primaryKey =
          encryptionKey(encrypt(new byte[0], "probe"))
              .orElseThrow(() -> new GeneralSecurityException("The primary key has no id."));
    } catch (GeneralSecurityException e) {
      throw new ConfigurationException(
          "restante.keys.file", "(its content)", "keysets of AES256_GCM and HMAC_SHA256_PRF", e);
    }
  }

  /** Makes the container create this bean, which fails if there are no keys. */
  public void requirePresent() {}

  /** Returns the keys in a file. Creates the file if it does not exist. For tests. */
  public static KeyRing at(Path file) {
    return new KeyRing(Files.exists(file) ? KeyFile.read(file) : KeyFile.create(file));
  }

  /** Encrypts data. It can be decrypted only with the same purpose. */
  public byte[] encrypt(byte[] plain, String purpose) {
    try {
      warmUp.before(plain, encryption);
      return encryption.encrypt(plain, purpose.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Encryption failed.", e);
    }
  }

  /**
   * Decrypts data. Returns nothing if it is damaged, or was encrypted for another purpose or with a
   * key that this node does not have.
   */
  public Optional<byte[]> decrypt(byte[] encrypted, String purpose) {
    try {
      warmUp.before(encrypted, encryption);
      return Optional.of(encryption.decrypt(encrypted, purpose.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /**
   * Decrypts data of a row that also has the id of the key. Returns nothing if the row is damaged,
   * for example if the data has the id of another key.
   *
   * @param namedKey the id in the row
   * @throws MissingKeyException if this node does not have the key. Then the row is not damaged
   */
  public Optional<byte[]> decrypt(byte[] encrypted, long namedKey, String purpose) {
    if (encryptionKey(encrypted).filter(key -> key == namedKey).isEmpty()) {
      return Optional.empty();
    }
    if (!encryptionKeys.contains(namedKey)) {
      if (missing.add(namedKey)) {
        LOG.errorf(
            "The encryption key %d of stored records is not in restante.keys.file of this node."
                + " Requests for these records fail with UNAVAILABLE here. Give all nodes the same"
                + " key file.",
            namedKey);
      }
      throw new MissingKeyException();
    }
    return decrypt(encrypted, purpose);
  }

  /** Returns the id of the key with which data was encrypted, or nothing if the data has no id. */
  public static Optional<Long> encryptionKey(byte[] encrypted) {
    return encrypted.length < PREFIX_BYTES || encrypted[0] != TINK_FORMAT
        ? Optional.empty()
        : Optional.of(
            Integer.toUnsignedLong(ByteBuffer.wrap(encrypted, 1, Integer.BYTES).getInt()));
  }

  /** Encrypts data as {@link #encrypt} does. Returns text that can be part of a URL. */
  public String encryptToText(byte[] plain, String purpose) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(encrypt(plain, purpose));
  }

  /**
   * Decrypts a text of {@link #encryptToText}. Returns nothing for all other texts, even if Base64
   * decodes them to the same bytes.
   */
  public Optional<byte[]> decryptText(String text, String purpose) {
    try {
      byte[] encrypted = Base64.getUrlDecoder().decode(text);
      boolean canonical =
          Base64.getUrlEncoder().withoutPadding().encodeToString(encrypted).equals(text);
      return canonical ? decrypt(encrypted, purpose) : Optional.empty();
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  /** Returns the ids of all encryption keys, in the order in which they were added. */
  public List<Long> encryptionKeys() {
    return encryptionKeys;
  }

  /** Returns the id of the key that encrypts new data. */
  public long primaryEncryptionKey() {
    return primaryKey;
  }

  /**
   * Returns the ids of the keys that were added before the primary key. Their data is encrypted
   * again with the primary key.
   */
  public List<Long> olderEncryptionKeys() {
    return encryptionKeys.subList(0, encryptionKeys.indexOf(primaryKey));
  }

  /**
   * Returns keyed hashes of 32 bytes, one for each hashing key, the primary key first. They are the
   * same for the same input, and do not reveal it.
   */
  public List<byte[]> hashes(byte[] input) {
    return hashingKeys.stream().map(key -> hash(key, input, HASH_BYTES)).toList();
  }

  /**
   * Returns the keyed digest of a content.
   *
   * @param scope the purpose and the owner of the digest. Equal contents in two scopes have
   *     different digests
   * @param contentHash the SHA-256 hash of the content
   */
  public KeyedDigest digest(String scope, byte[] contentHash) {
    return digest(scope, contentHash, KeyedDigest.BYTES);
  }

  /**
   * Returns a keyed digest for rows that must be small. It has 12 bytes: the id of the key and 8
   * bytes of the hash. That is enough to compare a content with one stored digest, but not to find
   * equal contents among many.
   *
   * @param scope as for {@link #digest}. It must show where the content begins
   */
  public KeyedDigest shortDigest(String scope, byte[] content) {
    return digest(scope, content, KeyedDigest.SHORT_BYTES);
  }

  /**
   * Returns a text that names what is encrypted or hashed. Each part has its length before it, so
   * that no two lists of parts have the same text.
   */
  public static String purpose(String kind, String... parts) {
    StringBuilder purpose = new StringBuilder(kind);
    for (String part : parts) {
      purpose.append(part.length()).append(':').append(part);
    }
    return purpose.toString();
  }

  private KeyedDigest digest(String scope, byte[] content, int length) {
    byte[] text = scope.getBytes(StandardCharsets.UTF_8);
    byte[] input = ByteBuffer.allocate(text.length + content.length).put(text).put(content).array();
    return new KeyedDigest(
        hashingKeys.stream()
            .map(
                key ->
                    ByteBuffer.allocate(length)
                        .putInt(key)
                        .put(hash(key, input, length - KeyedDigest.ID_BYTES))
                        .array())
            .toList());
  }

  private byte[] hash(int key, byte[] input, int length) {
    try {
      return hashing.getPrfs().get(key).compute(input, length);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Hashing failed.", e);
    }
  }

  private static KeyFile load(SettingsReader settings) {
    Path file =
        settings
            .text("restante.keys.file")
            .map(Path::of)
            .orElseThrow(
                () ->
                    new ConfigurationException(
                        "restante.keys.file", "", "the path of the key file"));
    if (Files.exists(file)) {
      return KeyFile.read(file);
    }
    if (settings.flag("restante.keys.create", false)) {
      return KeyFile.create(file);
    }
    throw new ConfigurationException(
        "restante.keys.file",
        file.toString(),
        "an existing key file; set restante.keys.create=true at the very first start to make one");
  }
}
