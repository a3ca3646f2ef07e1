package io.restante.client.session.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.session.key.StorageKeys;
import io.restante.error.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts rows with AES-256-GCM: format (1 byte), number of the key (4), random nonce (12),
 * ciphertext and tag. The header and the name of the row are associated data, so content cannot be
 * moved to another row.
 *
 * <p>Callers hold the lock of the store.
 */
final class RowCipher {
  private static final byte FORMAT = 1;
  private static final int KEY_BYTES = 32;
  private static final int NONCE_OFFSET = 1 + Integer.BYTES;
  private static final int NONCE_BYTES = 12;
  private static final int HEADER_BYTES = NONCE_OFFSET + NONCE_BYTES;
  private static final int TAG_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final StorageKeys keys;
  private final StoreState state;
  private final Map<Integer, SecretKey> loaded = new HashMap<>();

  RowCipher(StorageKeys keys, StoreState state) {
    this.keys = keys;
    this.state = state;
  }

  byte[] encrypt(String row, byte[] plaintext) {
    return encrypt(row, plaintext, state.currentKey());
  }

  byte[] encrypt(String row, byte[] plaintext, int key) {
    byte[] content =
        ByteBuffer.allocate(HEADER_BYTES + plaintext.length + TAG_BYTES)
            .put(FORMAT)
            .putInt(key)
            .put(random(NONCE_BYTES))
            .array();
    try {
      cipher(Cipher.ENCRYPT_MODE, row, content)
          .doFinal(plaintext, 0, plaintext.length, content, HEADER_BYTES);
      return content;
    } catch (GeneralSecurityException e) {
      throw new StoreException(
          ErrorCode.UNAVAILABLE, "Key " + key + " cannot be used for AES-GCM.", e);
    }
  }

  /** Decrypts the current row of a query for {@code name} and {@code content}. */
  byte[] decrypt(ResultSet row) throws SQLException {
    return decrypt(row.getString("name"), row.getBytes("content"));
  }

  byte[] decrypt(String row, byte[] content) {
    if (content.length < HEADER_BYTES + TAG_BYTES || content[0] != FORMAT) {
      throw StoreException.damaged(row, "has an unknown format");
    }
    try {
      return cipher(Cipher.DECRYPT_MODE, row, content)
          .doFinal(content, HEADER_BYTES, content.length - HEADER_BYTES);
    } catch (GeneralSecurityException e) {
      throw StoreException.damaged(row, "cannot be decrypted");
    }
  }

  /** Creates the key, unless an interrupted rotation has done so. Its first use reads it back. */
  void createKey(int number) {
    try {
      if (keys.find(number).isEmpty()) {
        keys.add(number, new SecretKeySpec(random(KEY_BYTES), "AES"));
      }
    } catch (IOException e) {
      throw unavailable(number, e);
    }
  }

  void removeKey(int number) {
    try {
      keys.remove(number);
      loaded.remove(number);
    } catch (IOException e) {
      throw unavailable(number, e);
    }
  }

  private Cipher cipher(int mode, String row, byte[] content) throws GeneralSecurityException {
    SecretKey key =
        loaded.computeIfAbsent(ByteBuffer.wrap(content).getInt(1), number -> load(number, row));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, content, NONCE_OFFSET, NONCE_BYTES));
    cipher.updateAAD(content, 0, HEADER_BYTES);
    cipher.updateAAD(row.getBytes(UTF_8));
    return cipher;
  }

  private SecretKey load(int number, String row) {
    try {
      return keys.find(number)
          .orElseThrow(() -> StoreException.damaged(row, "needs the missing key " + number));
    } catch (IOException e) {
      throw unavailable(number, e);
    }
  }

  private static StoreException unavailable(int key, IOException cause) {
    return new StoreException(
        ErrorCode.UNAVAILABLE,
        "Key " + key + " cannot be accessed. Check the storage keys and their password.",
        cause);
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
